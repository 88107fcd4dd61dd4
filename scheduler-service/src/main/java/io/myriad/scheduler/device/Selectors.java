package io.myriad.scheduler.device;

import java.util.LinkedHashMap;
import java.util.Map;

import io.myriad.cel.DeviceSelector;

/** A bounded cache of compiled CEL device selectors. */
final class Selectors {
    private static final int MAX = 128;

    private final LinkedHashMap<String, DeviceSelector> compiled = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, DeviceSelector> eldest) {
            return size() > MAX;
        }
    };

    DeviceSelector get(String expression) {
        DeviceSelector known = compiled.get(expression);
        if (known == null) {
            known = DeviceSelector.compile(expression);
            compiled.put(expression, known);
        }
        return known;
    }
}
