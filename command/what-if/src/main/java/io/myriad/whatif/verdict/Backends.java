package io.myriad.whatif.verdict;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.control.informer.ObjectKey;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.manifest.Breakage;
import io.myriad.whatif.source.Endpoints;
import io.myriad.whatif.source.ServiceInfo;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.source.Webhook;

/** Finds the Services that a change leaves without endpoints, and what depends on them. */
public final class Backends {
    private static final String SERVICE = "Service";

    /**
     * A Service without endpoints, or a fail-closed webhook or an APIService whose Service has none.
     *
     * @param service its namespace and name
     * @param preexisting whether it had none before the change either
     */
    public record Unserved(Workload object, String service, boolean preexisting, String cause) {
        boolean isService() { return object.kind().equals(SERVICE); }
    }

    private Backends() {}

    static List<Unserved> unserved(Outcome outcome) {
        Source source = outcome.plan().source();
        Endpoints before = new Endpoints(outcome.before());
        Endpoints after = new Endpoints(outcome.after());
        Map<ObjectKey, List<Workload>> dependents = dependents(source);
        Map<Workload, String> causes = outcome.review().breakages().stream()
                .filter(one -> one.kind() == Breakage.Kind.SELECTS_NOTHING)
                .collect(Collectors.toMap(Breakage::object, Breakage::cause));
        List<Unserved> unserved = new ArrayList<>();
        new TreeMap<>(outcome.services()).forEach((key, service) -> {
            if (!service.selector().isNothing() && after.of(service).isEmpty()) {
                ServiceInfo old = source.services().get(key);
                List<PodInfo> former = old == null ? List.of() : before.of(old);
                Workload self = new Workload(SERVICE, key.namespace(), key.name());
                String cause = causes.getOrDefault(self,
                        "no ready pod has the labels " + ServiceInfo.text(service.labels()));
                dependents.getOrDefault(key, List.of())
                        .forEach(object -> unserved.add(new Unserved(object, key.toString(), former.isEmpty(), cause)));
                if (causes.containsKey(self) || !former.stream().allMatch(pod -> isScaledToZero(outcome, pod))) {
                    unserved.add(new Unserved(self, key.toString(), false, cause));
                }
            }
        });
        return unserved;
    }

    /** Returns the Services whose workloads the change has scaled to zero. */
    public static Stream<ObjectKey> scaledToZero(Outcome outcome) {
        if (outcome.applied().stream().noneMatch(Simulator.Applied::resized)) {
            return Stream.empty();
        }
        Endpoints before = new Endpoints(outcome.before());
        Endpoints after = new Endpoints(outcome.after());
        return outcome.services().values().stream().filter(service -> after.of(service).isEmpty()
                && before.of(service).stream().anyMatch(pod -> isScaledToZero(outcome, pod))).map(ServiceInfo::key);
    }

    private static boolean isScaledToZero(Outcome outcome, PodInfo pod) {
        ControllerInfo controller = outcome.after().controllers().get(outcome.before().workload(pod));
        return controller != null && controller.desired() == 0 && pod.management() != PodInfo.Management.NODE;
    }

    /** Returns the fail-closed webhooks and the APIServices, by their Services. */
    public static Map<ObjectKey, List<Workload>> dependents(Source source) {
        Map<ObjectKey, List<Workload>> dependents = new HashMap<>();
        for (Webhook webhook : source.webhooks()) {
            ObjectKey service = webhook.service();
            if (webhook.failClosed() && service != null) {
                dependents.computeIfAbsent(service, first -> new ArrayList<>()).add(
                        new Workload(webhook.mutating() ? "MutatingWebhook" : "ValidatingWebhook", "", webhook.name()));
            }
        }
        source.apiServices().forEach((name, service) -> dependents.computeIfAbsent(service, first -> new ArrayList<>())
                .add(new Workload("APIService", "", name)));
        return dependents;
    }
}
