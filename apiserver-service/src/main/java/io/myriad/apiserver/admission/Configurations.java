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
 * @param api the configurations from the API; fails if one is unreadable, since it may match any request
 * @param readable the readable configurations from the API. They suffice for the renewal of Leases, without which all
 *         nodes and leaders would be lost
 */
public record Configurations<T>(Supplier<List<T>> files, Supplier<List<T>> api, Supplier<List<T>> readable) {
    public Configurations(Supplier<List<T>> files, Supplier<List<T>> api) {
        this(files, api, api);
    }

    /** Returns the configurations of static manifests and of an informer that has them under the empty index value. */
    public static <T> Configurations<T> of(Supplier<List<T>> files, IndexedInformer<T> informer) {
        return new Configurations<>(files, () -> informer.byIndex(""), () -> informer.readableByIndex(""));
    }

    /**
     * Returns the configurations that apply to a request, in order.
     *
     * @param ofConfiguration whether the request is for an admission configuration object
     */
    public List<T> of(AdmissionPlugin.Attributes write, boolean ofConfiguration, Comparator<T> order) {
        List<T> first = files.get();
        List<T> others = ofConfiguration ? List.of() : (isRenewal(write) ? readable : api).get();
        if (first.isEmpty() && others.isEmpty()) {
            return List.of();
        }
        List<T> all = new ArrayList<>(first);
        all.sort(order);
        others.stream().sorted(order).forEach(all::add);
        return all;
    }

    private static boolean isRenewal(AdmissionPlugin.Attributes write) {
        return write.operation() == AdmissionPlugin.Operation.UPDATE && write.resource().resource().equals("leases")
                && write.resource().group().equals("coordination.k8s.io");
    }
}
