package io.myriad.whatif.source;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.selector.LabelSelector;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.ObjectKey;
import io.myriad.scheduler.model.PodReader;

/**
 * A Service.
 *
 * @param labels those of its selector
 * @param selector matches nothing if its endpoints are not derived from pods
 * @param mayServeWebhook whether it has the default port or a usual name of a webhook's backend
 */
public record ServiceInfo(ObjectKey key, Map<String, String> labels, LabelSelector selector, boolean mayServeWebhook) {
    private static final int WEBHOOK_PORT = 443;

    public static ServiceInfo of(ApiObject object) {
        ObjectView spec = Views.of(object).at("spec");
        boolean webhook = object.name().contains("webhook") || object.name().contains("admission");
        for (ObjectView port : spec.at("ports")) {
            webhook |= port.at("port").integer() == WEBHOOK_PORT && !spec.at("type").text().equals("LoadBalancer");
        }
        Map<String, String> labels = spec.at("type").text().equals("ExternalName")
                ? Map.of()
                : PodReader.strings(spec.at("selector").tree());
        return new ServiceInfo(new ObjectKey(object.namespace(), object.name()), labels,
                labels.isEmpty() ? LabelSelector.nothing() : LabelSelector.ofLabels(labels), webhook);
    }

    /** Returns labels in the notation of a selector. */
    public static String text(Map<String, String> labels) {
        return new TreeMap<>(labels).entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    }

    public boolean selects(PodInfo pod) {
        return pod.key().namespace().equals(key.namespace()) && selector.matches(pod.labels());
    }
}
