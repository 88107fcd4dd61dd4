package io.myriad.cel;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.CelTypes;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.cel.compiler.CelCompiler;
import dev.cel.extensions.CelExtensions;
import dev.cel.runtime.CelEvaluationException;
import org.jspecify.annotations.Nullable;

/**
 * A CEL expression that selects devices: {@code device.attributes["gpu.example.com"].model == "a"}. Compiled on
 * construction, then immutable and thread-safe.
 */
public final class DeviceSelector {
    private static final String DEVICE = "kubernetes.DRADevice";
    /** The cost limit for evaluating a selector on one device. */
    private static final double MAX_COST = 1_000_000;
    private static final EstimateRange MAX_ENTRIES = new EstimateRange(0, 32);
    private static final EstimateRange MAX_DOMAIN = new EstimateRange(0, 63);
    private static final EstimateRange MAX_NAME = new EstimateRange(0, 32);
    private static final EstimateRange MAX_VALUE = new EstimateRange(0, 64);
    private static final Map<String, CelType> FIELDS = Map.of("driver", SimpleType.STRING, "allowMultipleAllocations",
            SimpleType.BOOL, "attributes", byDomain(SimpleType.ANY), "capacity",
            byDomain(KubernetesFunctions.QUANTITY));
    private static final StructType TYPE = StructType.create(DEVICE, ImmutableSet.copyOf(FIELDS.keySet()),
            field -> Optional.ofNullable(FIELDS.get(field)));

    private final String error;
    private final double cost;
    private final @Nullable Program program;

    private DeviceSelector(String error, double cost, @Nullable Program program) {
        this.error = error;
        this.cost = cost;
        this.program = program;
    }

    /** Holds the compiler, which is created when the first selector is compiled. */
    private static final class Lazy {
        static final CelCompiler COMPILER = Environment.compiler().addLibraries(CelExtensions.bindings())
                .setTypeProvider(new Types()).addVar("device", TYPE).build();
    }

    private static final class Types implements CelTypeProvider {
        @Override
        public ImmutableCollection<CelType> types() {
            return ImmutableList.of(TYPE);
        }

        @Override
        public Optional<CelType> findType(String name) {
            return name.equals(DEVICE) ? Optional.of(TYPE) : Optional.empty();
        }
    }

    private static CelType byDomain(CelType value) {
        return MapType.create(SimpleType.STRING, MapType.create(SimpleType.STRING, value));
    }

    /** Returns the size limits of a device's fields, for cost estimation. */
    private static @Nullable EstimateRange size(List<String> path) {
        String last = path.getLast();
        if (!path.getFirst().equals("device")) {
            return null;
        }
        return switch (path.size()) {
            case 2 -> switch (last) {
                case "driver" -> MAX_DOMAIN;
                case "allowMultipleAllocations" -> EstimateRange.of(1);
                default -> MAX_ENTRIES;
            };
            case 3 -> last.equals("@keys") ? MAX_DOMAIN : MAX_ENTRIES;
            case 4 -> last.equals("@keys") ? MAX_NAME : path.get(1).equals("attributes") ? MAX_VALUE : null;
            default -> null;
        };
    }

    /** Compiles a selector. A compilation error is reported by the result's {@link #error}. */
    public static DeviceSelector compile(String expression) {
        try {
            CelAbstractSyntaxTree tree = Environment.check(Lazy.COMPILER, expression);
            CelType result = tree.getResultType();
            if (!result.equals(SimpleType.BOOL) && !result.equals(SimpleType.ANY)) {
                return new DeviceSelector("must evaluate to bool or the unknown type, not " + CelTypes.format(result),
                        0, null);
            }
            return new DeviceSelector("", CostEstimate.of(tree, DeviceSelector::size),
                    Environment.program(tree));
        } catch (CelValidationException | CelEvaluationException e) {
            return new DeviceSelector("compilation failed: " + e.getMessage(), 0, null);
        }
    }

    /** Returns the compilation error, or an empty string. */
    public String error() {
        return error;
    }

    /** Returns the estimated maximum cost of one evaluation. */
    public double cost() {
        return cost;
    }

    /**
     * Whether the selector matches a device.
     *
     * @throws IllegalStateException with the reason, if the evaluation fails
     */
    public boolean matches(SelectableDevice device) {
        if (program == null) {
            throw new IllegalStateException(error);
        }
        Object result = Environment.evaluateOrFail(program, device.variables(), CostBudget.ofRequest());
        if (result instanceof Boolean answer) {
            return answer;
        }
        throw new IllegalStateException("CEL result could not be converted to bool");
    }

    /** Whether the estimated cost exceeds {@link #MAX_COST}. */
    public boolean isTooComplex() {
        return cost > MAX_COST;
    }
}
