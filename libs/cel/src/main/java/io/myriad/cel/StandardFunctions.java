package io.myriad.cel;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelStandardFunctions;
import dev.cel.runtime.standard.AddOperator.AddOverload;
import dev.cel.runtime.standard.DurationFunction.DurationOverload;
import dev.cel.runtime.standard.InOperator.InOverload;
import dev.cel.runtime.standard.StringFunction.StringOverload;

import io.myriad.api.value.GoDuration;

/**
 * CEL's standard functions, with replacements for those that differ for Kubernetes' lists and devices, or between
 * cel-java and cel-go.
 */
final class StandardFunctions {
    private StandardFunctions() {}

    /** Returns the standard functions except those in {@link #replacements}. */
    static CelStandardFunctions unchanged() {
        return CelStandardFunctions.newBuilder().filterFunctions((function, overload) -> switch (function) {
            case EQUALS, NOT_EQUALS, MATCHES -> false;
            case ADD -> overload != AddOverload.ADD_LIST;
            case IN -> overload != InOverload.IN_MAP;
            case STRING -> overload != StringOverload.DOUBLE_TO_STRING && overload != StringOverload.TIMESTAMP_TO_STRING
                    && overload != StringOverload.DURATION_TO_STRING;
            case DURATION -> overload != DurationOverload.STRING_TO_DURATION;
            default -> true;
        }).build();
    }

    static List<CelFunctionBinding> replacements() {
        return List.of(
                CelFunctionBinding.from("equals", Object.class, Object.class, AssociativeList::equal),
                CelFunctionBinding.from("not_equals", Object.class, Object.class,
                        (one, other) -> !AssociativeList.equal(one, other)),
                CelFunctionBinding.from("matches", String.class, String.class, StandardFunctions::matches),
                CelFunctionBinding.from("matches_string", String.class, String.class, StandardFunctions::matches),
                CelFunctionBinding.from("in_map", Object.class, Map.class, AssociativeList::has),
                CelFunctionBinding.from("add_list", List.class, List.class, AssociativeList::sum),
                CelFunctionBinding.from("double_to_string", Double.class, ValueStrings::of),
                CelFunctionBinding.from("timestamp_to_string", Instant.class, ValueStrings::of),
                CelFunctionBinding.from("duration_to_string", Duration.class, ValueStrings::of),
                CelFunctionBinding.from("string_to_duration", String.class, StandardFunctions::duration));
    }

    private static boolean matches(String text, String pattern) throws CelEvaluationException {
        try {
            return WorkTracker.CURRENT.get().matcher(pattern, text).find();
        } catch (IllegalArgumentException e) {
            throw FunctionTable.failure(String.valueOf(e.getMessage()));
        }
    }

    private static Duration duration(String text) throws CelEvaluationException {
        try {
            return Duration.ofNanos(GoDuration.parse(text));
        } catch (IllegalArgumentException e) {
            throw FunctionTable.failure(String.valueOf(e.getMessage()));
        }
    }
}
