package io.myriad.apiserver.kind.resource;

import java.math.BigDecimal;
import java.util.List;

import tools.jackson.databind.node.StringNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Quantity;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.validation.Check;

/** Validates requests for device capacity against the policy of the device: a list of valid values or a range. */
final class CapacityPolicyValidation {
    private static final int VALUES_LIMIT = 10;

    private static final BigDecimal LIMIT = BigDecimal.valueOf(Long.MAX_VALUE);

    private CapacityPolicyValidation() {}

    /** @param capacity the device's total capacity */
    static void validate(Check policy, Check capacity) {
        Check values = policy.at("validValues");
        Check range = policy.at("validRange");
        Quantity usual = policy.at("default").parsed();
        Quantity whole = capacity.present() ? Check.quantity(capacity.value()) : Quantity.ZERO;
        if (!values.empty() && range.present()) {
            policy.forbidden(
                    "exactly one policy can be specified, cannot specify \"validValues\" and \"validRange\" at "
                            + "the same time");
        } else if (values.empty() && !range.present()) {
            return;
        } else if (usual == null) {
            policy.at("default").required("required when " + (range.present() ? "validRange" : "validValues")
                    + " is defined");
        } else if (range.present()) {
            range(range, usual, whole);
        } else {
            values(values, usual, whole);
        }
    }

    private static void values(Check values, Quantity usual, Quantity whole) {
        for (int i = 1; i < values.size(); i++) {
            if (Check.quantity(values.item(i - 1).value()).compareTo(Check.quantity(values.item(i).value())) > 0) {
                values.item(i).invalid("values must be sorted in ascending order");
            }
        }
        if (values.tooMany(VALUES_LIMIT).passed()) {
            values.items(value -> {
                if (Check.quantity(value.value()).compareTo(whole) > 0) {
                    value.invalid("option is larger than capacity value: " + whole);
                }
            });
            values.unique("", value -> Long.toString(Check.quantity(value).value()));
        }
        if (values.value().valueStream().noneMatch(value -> Check.quantity(value).compareTo(usual) == 0)) {
            values.fresh().add(FieldError.invalid(values.path(), usual.toString(),
                    "default value is not valid according to the requestPolicy"));
        }
    }

    private static void range(Check range, Quantity usual, Quantity whole) {
        Quantity min = range.at("min").parsed();
        Quantity max = range.at("max").parsed();
        Quantity step = range.at("step").parsed();
        if (min == null) {
            range.at("min").required("required when validRange is defined");
            return;
        }
        Check byDefault = range.at("default").on(StringNode.valueOf(usual.toString()));
        notAbove(range.at("min"), min, whole, "capacity value");
        if (usual.compareTo(min) < 0) {
            byDefault.fresh().invalid("default is less than min: " + min);
        }
        if (max != null) {
            notAbove(range.at("max"), min, max, "max");
            notAbove(range.at("max"), max, whole, "capacity value");
            notAbove(byDefault, usual, max, "max");
        }
        if (step == null) {
            return;
        }
        boolean strict = range.has(Feature.VALIDATED_CAPACITY_RANGES);
        if (step.signum() == 0 || (strict && step.signum() < 0)) {
            range.at("step").invalid("must be greater than zero");
            return;
        }
        notAbove(range.at("step"), min.plus(step), whole, "capacity value");
        if (strict && !representable(range, byDefault)) {
            return;
        }
        isStep(range.at("step"), usual, min, step);
        if (max != null) {
            isStep(range.at("step"), max, min, step);
        }
    }

    private static void notAbove(Check place, Quantity amount, Quantity limit, String name) {
        if (amount.compareTo(limit) > 0) {
            place.fresh().invalid("is larger than " + name + ": " + limit);
        }
    }

    /** Whether all quantities fit upstream's integer arithmetic. */
    private static boolean representable(Check range, Check byDefault) {
        boolean all = true;
        for (Check place : List.of(byDefault, range.at("min"), range.at("max"), range.at("step"))) {
            Quantity quantity = place.parsed();
            if (quantity != null && (quantity.signum() < 0 || quantity.amount().compareTo(LIMIT) > 0)) {
                place.fresh().invalid("must be between 0 and " + LIMIT);
                all = false;
            }
        }
        return all;
    }

    /** As upstream without DRAFractionalCapacityRange, this rounds fractions up. */
    private static void isStep(Check place, Quantity amount, Quantity min, Quantity step) {
        if (step.value() != 0 && (amount.value() - min.value()) % step.value() != 0) {
            place.invalidKey(amount.toString(),
                    "value is not a multiple of a given step (" + step + ") from (" + min + ")");
        }
    }
}
