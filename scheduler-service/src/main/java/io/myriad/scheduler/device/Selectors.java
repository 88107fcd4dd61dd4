package io.myriad.scheduler.device;

import com.github.benmanes.caffeine.cache.Cache;

import io.myriad.api.cache.Caches;
import io.myriad.cel.DeviceSelector;

/** A bounded cache of compiled CEL device selectors. */
final class Selectors {
    private static final int MAX = 128;

    private final Cache<String, DeviceSelector> compiled = Caches.withMaximumSize(MAX);

    DeviceSelector get(String expression) {
        return compiled.get(expression, DeviceSelector::compile);
    }
}
