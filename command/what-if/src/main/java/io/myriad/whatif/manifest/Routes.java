package io.myriad.whatif.manifest;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.control.client.ApiObject;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.source.Endpoints;
import io.myriad.whatif.source.ServiceInfo;

/**
 * Checks the Services and Ingresses of one namespace.
 *
 * @param candidates returns the labels of all pods and pod templates of the namespace
 * @param specs returns the spec of a pod
 */
public record Routes(List<ObjectNode> services, List<ObjectNode> ingresses, Endpoints endpoints,
        Supplier<List<Map<String, String>>> candidates, Function<PodInfo, JsonNode> specs) {
    /** The port name with which the AWS Load Balancer Controller takes a backend from an annotation. */
    public static final String PSEUDO_PORT = "use-annotation";

    public List<Breakage> breakages() {
        Map<String, ObjectNode> byName = services.stream()
                .collect(Collectors.toMap(service -> Key.of(service).name(), service -> service));
        return Stream.concat(services.stream().flatMap(this::ofService),
                ingresses.stream().flatMap(ingress -> ingress.path("spec").findValues("service").stream()
                        .flatMap(backend -> ofBackend(workload(ingress), backend, byName).stream())))
                .toList();
    }

    private static Workload workload(ObjectNode object) {
        Key key = Key.of(object);
        return new Workload(key.shortKind(), key.namespace(), key.name());
    }

    private Stream<Breakage> ofService(ObjectNode service) {
        ServiceInfo info = ServiceInfo.of(ApiObject.of(service));
        if (info.selector().isNothing()) {
            return Stream.empty();
        }
        List<PodInfo> pods = endpoints.of(info);
        if (pods.isEmpty()) {
            return ofSelector(workload(service), info).stream();
        }
        return service.path("spec").path("ports").valueStream().filter(port -> port.path("targetPort").isString())
                .filter(port -> pods.stream().noneMatch(pod -> hasPort(specs.apply(pod), port)))
                .map(port -> new Breakage(Breakage.Kind.NO_PORT, workload(service),
                        port.path("targetPort").asString(""),
                        "none of its pods has a " + port.path("protocol").asString("TCP") + " port named "
                                + port.path("targetPort").asString("")));
    }

    private Optional<Breakage> ofSelector(Workload service, ServiceInfo info) {
        List<Map<String, String>> all = candidates.get();
        if (all.stream().anyMatch(info.selector()::matches)) {
            return Optional.empty();
        }
        String nearest = all.stream()
                .max(Comparator.comparingLong((Map<String, String> labels) -> info.labels().entrySet().stream()
                        .mapToLong(label -> label.getValue().equals(labels.get(label.getKey()))
                                ? 2
                                : labels.containsKey(label.getKey()) ? 1 : 0)
                        .sum()).thenComparing(ServiceInfo::text))
                .map(labels -> "; the nearest has " + ServiceInfo.text(labels)).orElse("");
        String selector = ServiceInfo.text(info.labels());
        return Optional.of(new Breakage(Breakage.Kind.SELECTS_NOTHING, service, selector,
                "no pod has the labels " + selector + nearest));
    }

    private static boolean hasPort(JsonNode spec, JsonNode servicePort) {
        return Stream.concat(spec.path("containers").valueStream(),
                spec.path("initContainers").valueStream()
                        .filter(one -> one.path("restartPolicy").asString("").equals("Always")))
                .flatMap(container -> container.path("ports").valueStream())
                .anyMatch(port -> port.path("name").equals(servicePort.path("targetPort"))
                        && port.path("protocol").asString("TCP").equals(servicePort.path("protocol").asString("TCP")));
    }

    private static Optional<Breakage> ofBackend(Workload ingress, JsonNode backend, Map<String, ObjectNode> services) {
        String name = backend.path("name").asString("");
        String portName = backend.path("port").path("name").asString("");
        ObjectNode service = services.get(name);
        if (service == null) {
            return portName.equals(PSEUDO_PORT)
                    ? Optional.empty()
                    : Optional.of(new Breakage(Breakage.Kind.NO_SERVICE, ingress, name, "there is no Service " + name));
        }
        String wanted = portName.isEmpty() ? backend.path("port").path("number").asString("") : portName;
        return service.path("spec").path("type").asString("").equals("ExternalName")
                || service.path("spec").path("ports")
                        .valueStream()
                        .anyMatch(port -> port.path(portName.isEmpty() ? "port" : "name").asString("").equals(wanted))
                                ? Optional.empty()
                                : Optional.of(new Breakage(Breakage.Kind.NO_SERVICE_PORT, ingress, name + ":" + wanted,
                                        "Service " + name + " has no port " + wanted));
    }
}
