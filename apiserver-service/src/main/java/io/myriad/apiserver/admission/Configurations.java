package io.myriad.apiserver.admission;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * The webhooks, policies or bindings of a plugin, from static manifests and from the API. Static ones run first and
 * also apply to admission configuration objects. Those from the API do not, because one that rejects such changes could
 * never be removed.
 *
 * @param files the configurations from static manifests
 * @param api the configurations from the API
 */
public record Configurations<T>(Supplier<List<T>> files, Supplier<List<T>> api) {
    /**
     * Returns the configurations that apply to a request, in order.
     *
     * @param ofConfiguration whether the request is for an admission configuration object
     */
    public List<T> of(boolean ofConfiguration, Comparator<T> order) {
        List<T> first = files.get();
        List<T> others = ofConfiguration ? List.of() : api.get();
        if (first.isEmpty() && others.isEmpty()) {
            return List.of();
        }
        List<T> all = new ArrayList<>(first);
        all.sort(order);
        others.stream().sorted(order).forEach(all::add);
        return all;
    }
}
