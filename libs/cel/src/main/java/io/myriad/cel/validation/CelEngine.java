package io.myriad.cel.validation;

import java.util.List;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.custom.Structural;
import io.myriad.api.version.Features;

/** Compiles and evaluates the {@code x-kubernetes-validations} of a schema. */
public final class CelEngine {
    private final Features features;
    private final LongConsumer compilations;
    private final LongConsumer evaluations;

    /** Creates an engine without metrics. */
    public CelEngine() {
        this(Features.LATEST, nanos -> {}, nanos -> {});
    }

    /**
     * @param compilations receives the nanoseconds spent compiling the rules of a schema
     * @param evaluations receives the nanoseconds spent evaluating them for an object
     */
    public CelEngine(Features features, LongConsumer compilations, LongConsumer evaluations) {
        this.features = features;
        this.compilations = compilations;
        this.evaluations = evaluations;
    }

    /** Returns the features of the server whose schemas it compiles. */
    public Features features() {
        return features;
    }

    /** Returns the evaluator for the rules of a resource's root schema. Rules are compiled on first use. */
    public RuleEvaluator evaluator(Structural schema) {
        return new Lazy(schema);
    }

    /**
     * Validates the rules of a schema and of its nested schemas.
     *
     * @param schema the root schema of one version
     * @param path the schema's field path in the CustomResourceDefinition
     */
    public List<FieldError> check(Structural schema, String path) {
        long start = System.nanoTime();
        List<FieldError> errors = new DefinitionCheck(features).check(schema, path);
        compilations.accept(System.nanoTime() - start);
        return errors;
    }

    /** An evaluator that compiles its rules on first use. */
    private final class Lazy implements RuleEvaluator {
        private final Structural schema;
        private volatile @Nullable SchemaProgram program;

        Lazy(Structural schema) {
            this.schema = schema;
        }

        @Override
        public List<FieldError> check(ObjectNode object, @Nullable ObjectNode old) {
            long start = System.nanoTime();
            SchemaProgram compiled = program;
            if (compiled == null) {
                compiled = SchemaProgram.compile(schema);
                program = compiled;
                long end = System.nanoTime();
                compilations.accept(end - start);
                start = end;
            }
            if (compiled == null) {
                return List.of();
            }
            List<FieldError> errors = new Evaluation().run(compiled, object, old);
            evaluations.accept(System.nanoTime() - start);
            return errors;
        }
    }
}
