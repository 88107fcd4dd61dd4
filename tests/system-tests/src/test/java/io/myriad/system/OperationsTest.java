package io.myriad.system;

import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.metrics.MetricCatalog;
import io.myriad.testing.ActuatorClient;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** What operators rely on: metrics under the names that the dashboards ask for, and a chart whose objects an API server takes. */
class OperationsTest {
    private static final String NAME = "operations";
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    /** The metrics that Micrometer and Spring Boot register. */
    private static final Pattern LIBRARY_METRICS = Pattern
            .compile("(jvm|process|system|disk|executor|logback|application|http_server|reactor|spring)_");
    /** The services by the names of upstream's components. */
    private static final Map<String, String> SERVICES = Map.of("kube-apiserver", "apiserver",
            "kube-controller-manager", "controller", "kube-scheduler", "scheduler", "kubelet", "hollow-nodes");
    /** Upstream's metrics, some of a single component, that are not there, and why. */
    private static final Map<String, String> WITHOUT_SENSE = Map.ofEntries(
            Map.entry("registered_metrics_total", "no metric can be disabled or hidden"),
            Map.entry("disabled_metrics_total", "no metric can be disabled or hidden"),
            Map.entry("hidden_metrics_total", "no metric can be disabled or hidden"),
            Map.entry("kube-controller-manager kubernetes_feature_enabled", "it has no feature gates"),
            Map.entry("kube-scheduler kubernetes_feature_enabled", "it has no feature gates"),
            Map.entry("kubelet kubernetes_feature_enabled", "it has no feature gates"),
            Map.entry("apiserver_validation_declarative_validation_mismatch_total", "rules exist once"),
            Map.entry("apiserver_validation_declarative_validation_panic_total", "rules exist once"),
            Map.entry("apiserver_authentication_config_controller_automatic_reloads_total", "see ReloadMetricsTest"),
            Map.entry("apiserver_authentication_config_controller_automatic_reload_last_timestamp_seconds",
                    "see ReloadMetricsTest"),
            Map.entry("apiserver_authorization_config_controller_automatic_reloads_total",
                    "there is no --authorization-config"),
            Map.entry("apiserver_authorization_config_controller_automatic_reload_last_timestamp_seconds",
                    "there is no --authorization-config"),
            Map.entry("running_managed_controllers", "upstream shows a single one, which is off by default"),
            Map.entry("storage_operation_duration_seconds", "no volume plugin runs in the process"),
            Map.entry("volume_operation_total_seconds", "no volume plugin runs in the process"),
            Map.entry("scheduler_goroutines", "one thread schedules"),
            Map.entry("scheduler_permit_wait_duration_seconds", "there are no Permit plugins"),
            Map.entry("scheduler_plugin_evaluation_total", "filters are evaluated together, for many pods at once"),
            Map.entry("scheduler_plugin_execution_duration_seconds",
                    "filters are evaluated together, for many pods at once"),
            Map.entry("kubelet_image_volume_requested_total", "images are not mounted"),
            Map.entry("kubelet_image_volume_mounted_succeed_total", "images are not mounted"),
            Map.entry("kubelet_image_volume_mounted_errors_total", "images are not mounted"),
            Map.entry("prober_probe_total", "probes are calculated, not sent"));
    private static final Map<String, String> COLLECTIONS = Map.ofEntries(
            Map.entry("ValidatingAdmissionPolicy", "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies"),
            Map.entry("ValidatingAdmissionPolicyBinding",
                    "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings"),
            Map.entry("ConfigMap", "/api/v1/namespaces/default/configmaps"),
            Map.entry("PersistentVolumeClaim", "/api/v1/namespaces/default/persistentvolumeclaims"),
            Map.entry("Pod", "/api/v1/namespaces/default/pods"),
            Map.entry("Service", "/api/v1/namespaces/default/services"),
            Map.entry("ServiceAccount", "/api/v1/namespaces/default/serviceaccounts"),
            Map.entry("StatefulSet", "/apis/apps/v1/namespaces/default/statefulsets"),
            Map.entry("Deployment", "/apis/apps/v1/namespaces/default/deployments"),
            Map.entry("Job", "/apis/batch/v1/namespaces/default/jobs"),
            Map.entry("CronJob", "/apis/batch/v1/namespaces/default/cronjobs"),
            Map.entry("NetworkPolicy", "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies"),
            Map.entry("PodDisruptionBudget", "/apis/policy/v1/namespaces/default/poddisruptionbudgets"),
            Map.entry("Role", "/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles"),
            Map.entry("RoleBinding", "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings"));

    @TempDir
    static Path home;
    private static MyriadCommand myriad;
    private static RunningSystem system;
    /** A webhook that never answers, for the metrics of webhooks. */
    private static ServerSocket silent;

    @BeforeAll
    static void create() throws Exception {
        myriad = new MyriadCommand(home);
        myriad.run("create", "cluster", "--name", NAME, "--nodes", "2", "--wait", "4m");
        system = new RunningSystem(myriad, NAME);
        try (KubernetesClient client = system.client()) {
            silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            String measured = Files
                    .readString(MyriadCommand.checkout().resolve("tests/system-tests/src/test/resources/measured.yaml"))
                    .replace("PORT",
                            Integer.toString(silent.getLocalPort()));
            client.load(new ByteArrayInputStream(measured.getBytes(StandardCharsets.UTF_8))).create();
            Workload.create(client);
        }
    }

    @AfterAll
    static void delete() throws Exception {
        silent.close();
        myriad.call("delete", "cluster", "--name", NAME);
    }

    @Test
    void theActuatorHasEveryMetricOfTheDashboardsAndRules() throws Exception {
        Map<String, ActuatorClient> ports = system.actuators();
        Await.until("every metric of the dashboards and rules", PATIENCE, () -> {
            Set<String> missing = ScrapedPages.missing(ports, ScrapedPages.OF_PEERS);
            if (!missing.isEmpty()) {
                throw new IllegalStateException("there is no " + missing);
            }
            return true;
        });
    }

    @Test
    void theActuatorShowsOtherUsersOnlyItsHealth() throws Exception {
        for (ActuatorClient owner : system.actuators().values()) {
            ActuatorClient other = new ActuatorClient(owner.port());
            assertThat(other.status("health/liveness")).isEqualTo(200);
            assertThat(List.of("env", "info", "prometheus", "clients")).map(other::status).containsOnly(401);
        }
    }

    @Test
    void theActuatorHasEveryMetricOfTheUpstreamPage() throws Exception {
        Map<String, ActuatorClient> management = system.actuators();
        for (Map.Entry<String, Integer> service : system.metricsPorts().entrySet()) {
            Set<String> upstream = ScrapedPages.names(system.metrics(service.getKey(), service.getValue()));
            assertThat(upstream).contains("kubernetes_build_info", "process_open_fds");
            assertThat(ScrapedPages.names(management.get(service.getKey()))).as(service.getKey()).containsAll(upstream);
        }
    }

    @Test
    void everyMetricThatUpstreamSupportsIsThereAndAllAreDocumented() throws Exception {
        try (KubernetesClient client = system.client()) {
            Await.until("every metric that upstream supports", PATIENCE, () -> {
                client.raw("/api/v1/namespaces/default/configmaps?dryRun=All", "POST",
                        "{\"metadata\":{\"name\":\"measured\",\"labels\":{\"measured\":\"true\"}}}");
                List<String> differences = differencesFromUpstream(client);
                if (!differences.isEmpty()) {
                    throw new IllegalStateException(String.join("\n", differences));
                }
                return true;
            });
        }
        // By now the workload has also registered the meters that exist only after their first use.
        List<String> undocumented = new ArrayList<>();
        for (Map.Entry<String, Integer> service : system.metricsPorts().entrySet()) {
            undocumented.addAll(differencesFromReference(system.metrics(service.getKey(), service.getValue())));
        }
        assertThat(undocumented).isEmpty();
    }

    /** Every metric has a help text, and all but those of libraries are as the reference describes them. */
    private static List<String> differencesFromReference(String page) {
        Map<String, MetricCatalog.Metric> table = new TreeMap<>();
        MetricCatalog.all().forEach(metric -> table.put(metric.name(), metric));
        List<String> problems = new ArrayList<>();
        for (UpstreamMetric shown : UpstreamMetric.shown(page).values()) {
            MetricCatalog.Metric documented = table.get(shown.name());
            if (documented != null) {
                if (!documented.type().equals(shown.type()) || !documented.labels().equals(List.copyOf(shown.labels()))
                        || !page.contains(MetricCatalog.header(shown.name()))) {
                    problems.add(shown + " differs from " + documented);
                }
            } else if (!table.containsKey(shown.name().replaceFirst("_max$", ""))
                    && !LIBRARY_METRICS.matcher(shown.name()).lookingAt()) {
                problems.add(shown + " is not in metrics.txt");
            } else if (!Pattern.compile("# HELP " + shown.name() + " \\S").matcher(page).find()) {
                problems.add(shown.name() + " has no help text");
            }
        }
        return problems;
    }

    private static List<String> differencesFromUpstream(KubernetesClient client) throws Exception {
        Map<String, Map<String, UpstreamMetric>> pages = new TreeMap<>();
        for (Map.Entry<String, String> component : SERVICES.entrySet()) {
            int port = system.metricsPorts().get(component.getValue());
            assertThat(system.page(port, "ca.crt", "monitoring", "/readyz")).isEqualTo("ok");
            pages.put(component.getKey(), UpstreamMetric.shown(system.metrics(component.getValue(), port)
                    + system.page(port, "ca.crt", "monitoring", "/metrics/slis")
                    + system.page(port, "ca.crt", "monitoring", "/metrics/resources")));
        }
        pages.get("kubelet")
                .putAll(UpstreamMetric.shown(client.raw("/api/v1/nodes/node-0/proxy/metrics/resource")));
        List<String> differences = new ArrayList<>();
        for (UpstreamMetric metric : UpstreamMetric.all()) {
            for (Map.Entry<String, Map<String, UpstreamMetric>> page : pages.entrySet()) {
                boolean concerned = metric.component().equals("every") || metric.component().equals(page.getKey());
                boolean expected = !WITHOUT_SENSE.containsKey(metric.name())
                        && !WITHOUT_SENSE.containsKey(page.getKey() + " " + metric.name());
                String difference = concerned ? metric.differenceFrom(page.getValue()) : "";
                if (concerned && expected && !difference.isEmpty()) {
                    differences.add(page.getKey() + ": " + difference);
                } else if (concerned && !expected && difference.isEmpty()) {
                    differences.add(page.getKey() + " has " + metric.name() + " after all");
                }
            }
        }
        return differences;
    }

    @Test
    void metricsAreForMonitoringAlone() throws Exception {
        for (Map.Entry<String, Integer> service : system.metricsPorts().entrySet()) {
            if (!service.getKey().startsWith("store")) {
                assertThat(system.get(service.getValue(), "ca.crt", "hollow-nodes", "/metrics").statusCode())
                        .as(service.getKey()).isEqualTo(403);
            }
        }
    }

    @Test
    void boundsAreWrittenAsGoWritesThem() throws Exception {
        for (Map.Entry<String, Integer> service : system.metricsPorts().entrySet()) {
            assertThat(system.metrics(service.getKey(), service.getValue())).as(service.getKey())
                    .doesNotContain("le=\"1.0\"", "le=\"10.0\"");
        }
        assertThat(system.metrics("apiserver", system.metricsPorts().get("apiserver"))).contains("le=\"1\"");
    }

    @Test
    void everyObjectOfTheChartIsAccepted() throws Exception {
        try (KubernetesClient client = system.client()) {
            assertThat(accepted(client)).contains("StatefulSet", "Deployment", "Job", "Role");
            assertThat(accepted(client, "store.replicas=1", "apiserver.replicas=1", "controller.replicas=1",
                    "scheduler.replicas=1", "dashboards.enabled=true", "apiserver.service.type=NodePort"))
                    .contains("ConfigMap");
        }
    }

    /** Creates what the chart renders, as a trial; any field that is unknown or wrong is refused. Returns the kinds. */
    private static Set<String> accepted(KubernetesClient client, String... values) throws Exception {
        TemplateCommand template = new Helm(MyriadCommand.checkout().resolve("helm").resolve("myriad")).template()
                .withName("trial").withNamespace("default").set("image.verify", false);
        for (String value : values) {
            template.set(value.substring(0, value.indexOf('=')), value.substring(value.indexOf('=') + 1));
        }
        Set<String> kinds = new TreeSet<>();
        for (String document : template.call().split("(?m)^---$")) {
            Object object = new Yaml(new SafeConstructor(new LoaderOptions())).load(document);
            if (object == null) {
                continue;
            }
            JsonNode json = JsonMapper.shared().valueToTree(object);
            String kind = json.path("kind").asString();
            String collection = COLLECTIONS.get(kind);
            assertThat(collection).as("where a " + kind + " is created").isNotNull();
            String answer = client.raw(collection + "?dryRun=All&fieldValidation=Strict", "POST", json.toString());
            assertThat(JsonMapper.shared().readTree(answer).path("metadata").path("name").asString())
                    .isEqualTo(json.path("metadata").path("name").asString());
            kinds.add(kind);
        }
        return kinds;
    }
}
