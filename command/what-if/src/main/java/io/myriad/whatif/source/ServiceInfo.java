package io.myriad.whatif.source;

import java.util.Map;

import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.ObjectKey;
import io.myriad.scheduler.model.PodReader;

/**
 * A Service.
 *
 * @param selector empty if its endpoints are not derived from pods
 * @param mayServeWebhook whether it has the default port or a usual name of a webhook's backend
 */
public record ServiceInfo(ObjectKey key, Map<String, String> selector, boolean mayServeWebhook) {
    private static final int WEBHOOK_PORT = 443;

    public static ServiceInfo of(ApiObject object) {
        ObjectView spec = Views.of(object).at("spec");
        boolean webhook = object.name().contains("webhook") || object.name().contains("admission");
        for (ObjectView port : spec.at("ports")) {
            webhook |= port.at("port").integer() == WEBHOOK_PORT && !spec.at("type").text().equals("LoadBalancer");
        }
        return new ServiceInfo(new ObjectKey(object.namespace(), object.name()),
                spec.at("type").text().equals("ExternalName")
                        ? Map.of()
                        : PodReader.strings(spec.at("selector").tree()),
                webhook);
    }

    public boolean selects(PodInfo pod) {
        return !selector.isEmpty() && pod.key().namespace().equals(key.namespace())
                && pod.labels().entrySet().containsAll(selector.entrySet());
    }
}
