package io.myriad.analysis;

import java.util.HashMap;
import java.util.Map;

import io.myriad.api.value.Quantity;

/** Amounts of resources by name: millicores of CPU, and whole units of all others. */
public record Amounts(Map<String, Long> byName) {
    public static final Amounts NONE = new Amounts(Map.of());

    static Amounts of(Map<String, Quantity> quantities) {
        Map<String, Long> amounts = new HashMap<>();
        quantities.forEach(
                (name, amount) -> amounts.put(name, name.equals("cpu") ? amount.milliValue() : amount.value()));
        return new Amounts(Map.copyOf(amounts));
    }

    public long amount(String name) {
        return byName.getOrDefault(name, 0L);
    }

    /** Returns the number of GPUs of all vendors. */
    public long gpus() {
        return byName.entrySet().stream()
                .filter(entry -> entry.getKey().endsWith("/gpu") || entry.getKey().equals("gpu.intel.com/i915"))
                .mapToLong(Map.Entry::getValue).sum();
    }

    public Amounts plus(Amounts other) {
        return add(other, 1);
    }

    public Amounts minus(Amounts other) {
        return add(other, -1);
    }

    private Amounts add(Amounts other, int sign) {
        Map<String, Long> sum = new HashMap<>(byName);
        other.byName.forEach((name, amount) -> sum.merge(name, sign * amount, Long::sum));
        return new Amounts(sum);
    }

    public boolean fitsInto(Amounts free) {
        for (Map.Entry<String, Long> entry : byName.entrySet()) {
            if (entry.getValue() > Math.max(0, free.amount(entry.getKey()))) {
                return false;
            }
        }
        return true;
    }

    /** Returns a share in percent, rounded up so that only nothing is 0; or -1 if there is no whole. */
    public static int percent(long part, long whole) {
        return whole <= 0 ? -1 : (int) Math.ceil(100.0 * part / whole);
    }
}
