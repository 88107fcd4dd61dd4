package io.myriad.scheduler.device;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/**
 * One capacity of a device, with its request policy.
 *
 * @param standard the default amount for a request that names none, or null for the full capacity
 * @param values the valid amounts; empty if any is valid
 * @param range the valid range of amounts, or null
 */
record Capacity(Quantity value, @Nullable Quantity standard, List<Quantity> values, @Nullable Range range) {
    private static final BigDecimal LONG_MAX = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final BigDecimal THOUSAND = BigDecimal.valueOf(1000);

    /** A valid range: minimum, maximum and step, each of which may be null. */
    record Range(@Nullable Quantity min, @Nullable Quantity max, @Nullable Quantity step) {
        /** Whether all values can be represented in milli-units. Otherwise fractions are rounded up to integers. */
        private boolean countsThousandths() {
            return isThousandths(min) && isThousandths(max) && isThousandths(step);
        }

        private static boolean isThousandths(@Nullable Quantity amount) {
            return amount == null || Capacity.isThousandths(amount);
        }
    }

    static Capacity of(JsonNode capacity) {
        JsonNode policy = capacity.path("requestPolicy");
        JsonNode range = policy.path("validRange");
        return new Capacity(Quantity.parse(capacity.path("value").asString("0")), amount(policy, "default"),
                policy.path("validValues").valueStream().map(value -> Quantity.parse(value.asString("0"))).toList(),
                range.isMissingNode()
                        ? null
                        : new Range(amount(range, "min"), amount(range, "max"), amount(range, "step")));
    }

    private static @Nullable Quantity amount(JsonNode object, String field) {
        JsonNode amount = object.get(field);
        return amount == null ? null : Quantity.parse(amount.asString("0"));
    }

    private static boolean isThousandths(Quantity amount) {
        BigDecimal scaled = amount.amount().multiply(THOUSAND);
        return scaled.stripTrailingZeros().scale() <= 0 && scaled.abs().compareTo(LONG_MAX) <= 0;
    }

    /**
     * Returns the amount that a request consumes.
     *
     * @param requested the requested amount, or null
     * @throws AllocationException if it is negative or cannot be represented in the range's steps
     */
    Quantity consumed(String name, @Nullable Quantity requested) {
        Quantity consumed = requested == null ? standard == null ? value : standard : rounded(name, requested);
        if (consumed.signum() < 0) {
            throw new AllocationException("capacity \"" + name + "\": capacity value is negative");
        }
        return consumed;
    }

    private Quantity rounded(String name, Quantity requested) {
        if (range != null && range.min != null) {
            if (requested.compareTo(range.min) < 0) {
                return range.min;
            }
            return range.step == null ? requested : stepped(name, requested, range.min, range.step, range);
        }
        for (Quantity possible : values) {
            if (requested.compareTo(possible) <= 0) {
                return possible;
            }
        }
        return requested;
    }

    private static Quantity stepped(String name, Quantity requested, Quantity min, Quantity step, Range range) {
        boolean thousandths = range.countsThousandths();
        String problem = "capacity \"" + name + "\": capacity request cannot be represented in the device's range "
                + "arithmetic: ";
        if (thousandths && !isThousandths(requested)) {
            throw new AllocationException(
                    problem + "request " + requested.canonical() + " is not a representable milli value");
        }
        if (!thousandths && requested.amount().compareTo(LONG_MAX) > 0) {
            throw new AllocationException(problem + "request " + requested.canonical() + " exceeds MaxInt64");
        }
        BigInteger from = whole(min, thousandths);
        BigInteger by = whole(step, thousandths);
        BigInteger[] steps = whole(requested, thousandths).subtract(from).divideAndRemainder(by);
        BigInteger sum = from
                .add(by.multiply(steps[1].signum() == 0 ? steps[0] : steps[0].add(BigInteger.ONE)));
        if (sum.bitLength() >= Long.SIZE) {
            throw new AllocationException(problem + "rounding request " + requested.canonical()
                    + " up to the next step passes " + (thousandths ? "the milli-value range" : "MaxInt64"));
        }
        return thousandths
                ? Quantity.ofMilli(sum.longValue(), step.format())
                : Quantity.of(sum.longValue(), step.format());
    }

    private static BigInteger whole(Quantity amount, boolean thousandths) {
        BigDecimal scaled = thousandths ? amount.amount().multiply(THOUSAND) : amount.amount();
        return scaled.setScale(0, RoundingMode.UP).toBigInteger();
    }

    /** Whether the request policy allows the amount. */
    boolean permits(Quantity amount) {
        if (standard != null && amount.equals(standard)) {
            return true;
        }
        if (range == null) {
            return values.isEmpty() || values.stream().anyMatch(possible -> possible.compareTo(amount) == 0);
        }
        if (range.max != null && amount.compareTo(range.max) > 0) {
            return false;
        }
        if (range.step == null || range.min == null) {
            return true;
        }
        boolean thousandths = range.countsThousandths();
        return (!thousandths || isThousandths(amount)) && whole(amount, thousandths)
                .subtract(whole(range.min, thousandths)).remainder(whole(range.step, thousandths)).signum() == 0;
    }
}
