package io.myriad.cel;

import java.util.List;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.custom.Structural;

/** Compiles and evaluates the {@code x-kubernetes-validations} of a schema. */
public final class CelEngine {
    private final LongConsumer compilations;
    private final LongConsumer evaluations;

    /** An engine that nobody measures. */
    public CelEngine() {
        this(nanos -> {}, nanos -> {});
    }

    /**
     * @param compilations takes the nanoseconds for which the rules of a schema were compiled
     * @param evaluations takes those for which they were evaluated for an object
     */
    public CelEngine(LongConsumer compilations, LongConsumer evaluations) {
        this.compilations = compilations;
        this.evaluations = evaluations;
    }

    /** Evaluates the rules of a schema, which is that of a whole object. Rules are compiled when they are first used. */
    public RuleEvaluator evaluator(Structural schema) {
        return new Lazy(schema);
    }

    /**
     * Validates the rules of a schema and of the schemas below it.
     *
     * @param schema the schema of a version, which is that of a whole object
     * @param path the schema's path in the definition
     */
    public List<FieldError> check(Structural schema, String path) {
        long start = System.nanoTime();
        List<FieldError> errors = new DefinitionCheck().check(schema, path);
        compilations.accept(System.nanoTime() - start);
        return errors;
    }

    /** Compiles when it is used first. */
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
