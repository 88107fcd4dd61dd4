package io.myriad.cli.containers;

import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import com.marcnuri.helm.TemplateCommand;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The Helm chart, linted and rendered by Helm itself. */
final class ChartTest {
    private static final Path CHART = Path.of(System.getProperty("basedir", ".")).resolve("../../helm/myriad")
            .normalize();
    /** A copy without the images that docker/images may have recorded in this checkout. */
    private static Path rendered;

    @BeforeAll
    static void copy(@TempDir Path directory) throws IOException {
        rendered = copyChart(directory);
    }

    static Path copyChart(Path copy) throws IOException {
        try (Stream<Path> files = Files.walk(CHART, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(each -> Files.isRegularFile(each) && !each.endsWith("images.yaml"))
                    .toList()) {
                Path target = copy.resolve(CHART.relativize(file).toString());
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
        return copy;
    }

    @Test
    void passesTheLint() {
        LintResult result = new Helm(CHART).lint().strict().call();

        assertThat(result.isFailed()).as(String.join("\n", result.getMessages())).isFalse();
    }

    @Test
    void theDashboardGetsTheIdentityForActionsOnlyIfTheyAreOn() {
        assertThat(dashboard(false).toString())
                .contains("key=dashboard.conf", "--actions=false",
                        "--actuators=store=https://test-myriad-store-pods:8081")
                .doesNotContain("dashboard-actions", "--bind-address");
        assertThat(dashboard(true).toString()).contains("key=dashboard-actions.conf", "--actions=true");
    }

    @Test
    void rendersEveryService() {
        List<Map<String, Object>> objects = render();

        assertThat(names(objects)).containsExactlyInAnyOrder("Service test-myriad-store",
                "StatefulSet test-myriad-store",
                "PodDisruptionBudget test-myriad-store", "Service test-myriad-apiserver",
                "Deployment test-myriad-apiserver",
                "PodDisruptionBudget test-myriad-apiserver", "Deployment test-myriad-controller",
                "PodDisruptionBudget test-myriad-controller", "Deployment test-myriad-scheduler",
                "PodDisruptionBudget test-myriad-scheduler", "Service test-myriad-hollow-nodes",
                "Deployment test-myriad-hollow-nodes",
                "ServiceAccount test-myriad-roles", "Role test-myriad-roles", "RoleBinding test-myriad-roles",
                "ServiceAccount test-myriad-pki", "Role test-myriad-pki", "RoleBinding test-myriad-pki",
                "Job test-myriad-pki-HASH", "CronJob test-myriad-pki", "PersistentVolumeClaim test-myriad-pki",
                "NetworkPolicy test-myriad-store", "NetworkPolicy test-myriad-apiserver",
                "NetworkPolicy test-myriad-controller", "NetworkPolicy test-myriad-scheduler",
                "NetworkPolicy test-myriad-hollow-nodes", "NetworkPolicy test-myriad-certificates",
                "Deployment test-myriad-backup", "PersistentVolumeClaim test-myriad-backup",
                "ValidatingAdmissionPolicy test-myriad.default.myriad.io",
                "ValidatingAdmissionPolicyBinding test-myriad.default.myriad.io");
        assertThat(flags(objects, "StatefulSet")).contains(
                "--initial-cluster=test-myriad-store-0=https://test-myriad-store-0.test-myriad-store.default.svc:2380,"
                        + "test-myriad-store-1=https://test-myriad-store-1.test-myriad-store.default.svc:2380,"
                        + "test-myriad-store-2=https://test-myriad-store-2.test-myriad-store.default.svc:2380");
    }

    @Test
    void aValueCacheSizeReplacesOnlyThatFlagOfTheStore() {
        List<String> expected = new ArrayList<>(flags(render(), "StatefulSet"));
        assertThat(expected).contains("--rejoin-when-empty", "--corrupt-check-time=1m");
        expected.replaceAll(flag -> flag.startsWith("--value-cache-bytes=") ? "--value-cache-bytes=1" : flag);

        assertThat(flags(render("store.extraFlags[0]=--value-cache-bytes=1"), "StatefulSet"))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void leavesOutWhatIsNotAskedFor() {
        assertThat(names(
                render("store.replicas=1", "apiserver.replicas=1", "controller.replicas=0", "scheduler.replicas=0",
                        "hollowNodes.nodes=0", "roleEvents.enabled=false", "networkPolicy.enabled=false",
                        "store.persistence.enabled=false",
                        "guard.enabled=false", "fullnameOverride=m")))
                .containsExactlyInAnyOrder(
                        "Service m-store", "StatefulSet m-store", "Service m-apiserver", "Deployment m-apiserver",
                        "ServiceAccount m-pki", "Role m-pki", "RoleBinding m-pki", "Job m-pki-HASH", "CronJob m-pki");
    }

    @Test
    void givesContainersNoMoreThanTheyNeed() {
        for (Map<String, Object> pod : podSpecs(render())) {
            assertThat(map(pod, "securityContext")).containsEntry("runAsNonRoot", true);
            for (Map<String, Object> container : maps(pod, "containers")) {
                assertThat(map(container, "securityContext")).containsEntry("allowPrivilegeEscalation", false)
                        .containsEntry("readOnlyRootFilesystem", true);
                assertThat(map(container, "resources")).containsKeys("requests", "limits");
            }
        }
        Map<String, Object> scheduler = render().stream()
                .filter(object -> name(object).equals("Deployment test-myriad-scheduler"))
                .findFirst().orElseThrow();
        assertThat(podSpecs(List.of(scheduler)).getFirst().toString()).contains("scheduler.conf").doesNotContain(
                "ca.key", "admin.", "sa.key");
    }

    @Test
    void fitsOnASmallNode() {
        List<Map<String, Object>> objects = render();
        assertThat(requested(objects, "cpu")).isEqualByComparingTo("0.2");
        assertThat(requested(objects, "memory")).isLessThan(new BigDecimal("2.5e9"));
        // Pods that a full node has no room for could not be mended by an upgrade if it needed room itself.
        assertThat(requested(objects.stream().filter(object -> object.get("kind").equals("Job")).toList(), "cpu"))
                .isZero();
        assertThat(requested(render("size=medium"), "cpu")).isEqualByComparingTo("2.25");
    }

    @Test
    void aServicesOwnResourcesWinOverTheSize() {
        assertThat(resources("store.resources.requests.cpu=300m")).isEqualTo(
                Map.of("requests", Map.of("cpu", "300m", "memory", "192Mi"), "limits", Map.of("memory", "2Gi")));
        assertThat(resources("store.resources.limits.memory=null")).isEqualTo(
                Map.of("requests", Map.of("cpu", "20m", "memory", "192Mi"), "limits", Map.of()));
        assertThat(resources("store.resources.claims[0].name=disk").get("claims"))
                .isEqualTo(List.of(Map.of("name", "disk")));
    }

    @Test
    void wantsTheImagesThatThisRepositoryBuilds() throws IOException {
        Path root = CHART.resolve("../..").normalize();
        Matcher version = Pattern.compile("<revision>(.*?)</revision>")
                .matcher(Files.readString(root.resolve("pom.xml")));
        assertThat(version.find()).isTrue();
        Set<String> built = Stream
                .of("store", "apiserver", "controller", "scheduler", "hollow-nodes", "dashboard", "cli")
                .map(name -> "myriad/" + name + ":" + version.group(1)).collect(Collectors.toSet());

        Set<String> wanted = new TreeSet<>();
        for (Map<String, Object> pod : podSpecs(render("dashboard.enabled=true"))) {
            maps(pod, "containers").forEach(container -> wanted.add(String.valueOf(container.get("image"))));
        }
        assertThat(wanted).isEqualTo(built);

        Set<String> composed = new TreeSet<>();
        Map<String, Object> services = map(yaml(Files.readString(root.resolve("docker-compose.yml"))).getFirst(),
                "services");
        for (String service : services.keySet()) {
            if (map(services, service).containsKey("build")) {
                composed.add(String.valueOf(map(services, service).get("image"))
                        .replaceAll("\\$\\{\\w+:-(.*?)}", "$1"));
            }
        }
        assertThat(composed).isEqualTo(built);
    }

    @Test
    void aUsersListOfControllersReplacesTheCharts() {
        assertThat(podSpecs(render()).toString()).contains("--controllers=*,bootstrapsigner,tokencleaner");
        assertThat(podSpecs(render("controller.extraFlags[0]=--controllers=podgc")).toString())
                .contains("--controllers=podgc").doesNotContain("bootstrapsigner");
    }

    @Test
    void tellsRealNodesWhereTheyReachTheApiServer() {
        assertThat(podSpecs(render()).toString()).doesNotContain("--endpoint", "--advertise-port");

        List<Map<String, Object>> objects = render("apiserver.service.type=NodePort",
                "apiserver.service.nodePort=30443", "apiserver.endpoint=192.0.2.10:30443");
        assertThat(podSpecs(objects).toString()).contains("--endpoint=192.0.2.10:30443",
                "--advertise-address=192.0.2.10", "--advertise-port=30443");
        assertThat(objects.toString()).contains("nodePort=30443");
        for (String wrong : List.of("192.0.2.10", "https://192.0.2.10:443")) {
            assertThatThrownBy(() -> render("apiserver.endpoint=" + wrong)).hasMessageContaining("endpoint");
        }
    }

    @Test
    void aUsersRangeForPodsReplacesTheCharts() {
        assertThat(podSpecs(render()).toString()).contains("--allocate-node-cidrs=true",
                "--cluster-cidr=10.244.0.0/16");
        assertThat(podSpecs(render("controller.extraFlags[0]=--cluster-cidr=10.8.0.0/16")).toString())
                .contains("--cluster-cidr=10.8.0.0/16").doesNotContain("10.244.0.0");
    }

    @Test
    void mountsOnlyFilesThatAreMade() {
        String made = "ca.crt ca.key apiserver.crt apiserver.key apiserver-etcd-client.crt apiserver-etcd-client.key "
                + "apiserver-kubelet-client.crt apiserver-kubelet-client.key etcd/ca.crt etcd/server.crt "
                + "etcd/server.key etcd/peer.crt etcd/peer.key front-proxy-ca.crt front-proxy-client.crt front-proxy-client.key sa.key "
                + "sa.pub bootstrap-objects.jsonl component.crt component.key controller-manager.conf scheduler.conf hollow-nodes.conf "
                + "admin-group encryption.yaml signing-ca.crt etcd/ca.key front-proxy-ca.key super-admin.crt super-admin.key";
        TreeSet<String> mounted = new TreeSet<>();
        for (Map<String, Object> pod : podSpecs(render())) {
            for (Map<String, Object> volume : maps(pod, "volumes")) {
                if (volume.containsKey("secret")) {
                    maps(map(volume, "secret"), "items").forEach(item -> {
                        assertThat(item.get("key")).isEqualTo(String.valueOf(item.get("path")).replace('/', '_'));
                        mounted.add(String.valueOf(item.get("path")));
                    });
                }
            }
        }
        assertThat(mounted).isEqualTo(new TreeSet<>(List.of(made.split(" "))));
    }

    @Test
    void refusesAnUpgradeThatWouldCostTheQuorum(@TempDir Path directory) throws IOException {
        Path chart = copyChart(directory);
        // The values stand in for the installed StatefulSet.
        Path store = chart.resolve("templates/store.yaml");
        Files.writeString(store, Files.readString(store).replaceFirst("installed := .*", """
                installed := dict "spec" (dict "replicas" 3) "status" .Values.podAnnotations }}"""));
        Files.delete(chart.resolve("values.schema.json"));
        String degraded = "podAnnotations.readyReplicas=2";

        assertThatThrownBy(() -> render(chart, degraded)).hasMessageContaining("only 2 of the store's 3 members");
        assertThat(render(chart, degraded, "store.allowQuorumLoss=true")).isNotEmpty();
        assertThat(render(chart, degraded, "podAnnotations.updateRevision=stuck")).isNotEmpty();
        assertThat(render(chart, "podAnnotations.readyReplicas=1")).isNotEmpty();
        assertThat(render(chart, "podAnnotations.readyReplicas=3")).isNotEmpty();
    }

    @Test
    void theKubeletAsksOverTheNetwork() {
        for (Map<String, Object> pod : podSpecs(render())) {
            for (Map<String, Object> container : maps(pod, "containers")) {
                if (List.of("reconcile", "backup").contains(container.get("name"))) {
                    continue;
                }
                List<String> ports = maps(container, "ports").stream().map(port -> String.valueOf(port.get("name")))
                        .toList();
                for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
                    Map<String, Object> get = map(map(container, probe), "httpGet");
                    assertThat(get).containsEntry("scheme", "HTTPS");
                    assertThat(String.valueOf(get.get("path")))
                            .startsWith(probe.equals("livenessProbe") ? "/livez" : "/readyz");
                    assertThat(ports).contains(String.valueOf(get.get("port")));
                }
                Map<String, Object> start = map(container, "startupProbe");
                assertThat((int) start.get("failureThreshold") * (int) start.get("periodSeconds"))
                        .as("seconds for a start on a busy node").isGreaterThanOrEqualTo(1800);
            }
        }
        // An API server that answers nobody without a name does not answer the kubelet either.
        assertThat(podSpecs(render("apiserver.extraFlags[0]=--anonymous-auth=false")).toString())
                .contains("command=[myriad-health, 8082, liveness]");
    }

    @Test
    void monitorsNameTheServicesAsTheDashboardsDo() {
        List<Map<String, Object>> objects = render("serviceMonitors.enabled=true", "serviceMonitors.labels.team=a",
                "prometheusRules.enabled=true", "scheduler.replicas=0");
        Map<String, Map<String, Object>> services = objects.stream()
                .filter(object -> object.get("kind").equals("Service"))
                .collect(Collectors.toMap(object -> String.valueOf(
                        map(map(object, "metadata"), "labels").get("app.kubernetes.io/component")), object -> object,
                        (first, second) -> first.toString().contains("management") ? first : second));
        List<Map<String, Object>> monitors = objects.stream()
                .filter(object -> object.get("kind").equals("ServiceMonitor")).toList();
        assertThat(monitors).hasSize(4);
        for (Map<String, Object> monitor : monitors) {
            assertThat(map(map(monitor, "metadata"), "labels")).containsEntry("team", "a");
            Map<String, Object> spec = map(monitor, "spec");
            Map<String, Object> service = services.get(String.valueOf(
                    map(map(spec, "selector"), "matchLabels").get("app.kubernetes.io/component")));
            assertThat(service).isNotNull();
            assertThat(maps(map(service, "spec"), "ports").toString())
                    .contains("name=" + maps(spec, "endpoints").getFirst().get("port"));
        }
        String rules = objects.stream().filter(object -> object.get("kind").equals("PrometheusRule")).findFirst()
                .orElseThrow().toString();
        assertThat(rules).contains("absent(up{job=\"myriad-store\",release=\"test\"})", "{{ $labels.instance }}")
                .doesNotContain("job=\"myriad-scheduler\"").doesNotContainPattern("job=\"[a-z-]+\"[^,]");
    }

    @Test
    void takesTheValuesOfTheChartBefore(@TempDir Path copy) throws IOException {
        // 'helm upgrade --reuse-values' has the defaults of the chart that was installed in place of this one's.
        copyChart(copy);
        Files.copy(CHART.resolveSibling("../command/cli/src/test/resources/chart-0.1.0-values.yaml").normalize(),
                copy.resolve("values.yaml"), StandardCopyOption.REPLACE_EXISTING);

        List<Map<String, Object>> objects = render(copy);
        assertThat(names(objects)).isEqualTo(names(render()));
        assertThat(requested(objects, "cpu")).isEqualByComparingTo("2.25");
    }

    @Test
    void bringsTheDashboards() {
        Map<String, Object> dashboards = render("dashboards.enabled=true").stream()
                .filter(object -> name(object).equals("ConfigMap test-myriad-dashboard-overview")).findFirst()
                .orElseThrow();
        assertThat(map(dashboards, "data")).containsOnlyKeys("test-myriad.default.overview.json");
    }

    @Test
    void refusesValuesThatItDoesNotKnow() {
        assertThatThrownBy(() -> render("store.replica=3")).hasMessageContaining("replica");
        assertThatThrownBy(() -> render("store.replicas=2")).hasMessageContaining("store");
        assertThatThrownBy(() -> render("extra=1")).hasMessageContaining("extra");
    }

    private static List<Map<String, Object>> render(String... values) {
        return render(rendered, values);
    }

    private static List<Map<String, Object>> render(Path chart, String... values) {
        TemplateCommand template = new Helm(chart).template().withName("test").withNamespace("default")
                .set("image.verify", false); // Unlike `helm template`, this library would ask a cluster.
        for (String value : values) {
            template.set(value.substring(0, value.indexOf('=')), value.substring(value.indexOf('=') + 1));
        }
        return yaml(template.call());
    }

    private static List<Map<String, Object>> yaml(String text) {
        List<Map<String, Object>> objects = new ArrayList<>();
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(1000);
        for (Object document : new Yaml(new SafeConstructor(options)).loadAll(new StringReader(text))) {
            if (document instanceof Map<?, ?> object) {
                objects.add(map(object));
            }
        }
        return objects;
    }

    /** How much of something all replicas of all pods ask for. */
    private static BigDecimal requested(List<Map<String, Object>> objects, String resource) {
        BigDecimal sum = BigDecimal.ZERO;
        for (Map<String, Object> object : objects) {
            for (Map<String, Object> pod : podSpecs(List.of(object))) {
                for (Map<String, Object> container : maps(pod, "containers")) {
                    Object quantity = map(map(container, "resources"), "requests").get(resource);
                    Object replicas = map(object, "spec").getOrDefault("replicas", 1);
                    sum = sum.add(amount(String.valueOf(quantity)).multiply(new BigDecimal(String.valueOf(replicas))));
                }
            }
        }
        return sum;
    }

    /** The number that a quantity such as 20m or 2Gi stands for. */
    private static BigDecimal amount(String quantity) {
        String unit = quantity.replaceFirst("^[0-9.]+", "");
        return new BigDecimal(quantity.substring(0, quantity.length() - unit.length())).multiply(switch (unit) {
            case "" -> BigDecimal.ONE;
            case "m" -> new BigDecimal("0.001");
            case "Mi" -> BigDecimal.valueOf(1L << 20);
            case "Gi" -> BigDecimal.valueOf(1L << 30);
            default -> throw new IllegalArgumentException(quantity);
        });
    }

    /** The resources of a store. */
    private static Map<String, Object> resources(String... values) {
        return map(maps(podSpecs(render(values).stream().filter(object -> object.get("kind").equals("StatefulSet"))
                .toList()).getFirst(), "containers").getFirst(), "resources");
    }

    private static List<Map<String, Object>> podSpecs(List<Map<String, Object>> objects) {
        return objects.stream().filter(object -> map(object, "spec").get("template") instanceof Map)
                .map(object -> map(map(map(object, "spec"), "template"), "spec")).toList();
    }

    private static List<String> flags(List<Map<String, Object>> objects, String kind) {
        Map<String, Object> object = objects.stream().filter(each -> each.get("kind").equals(kind)).findFirst()
                .orElseThrow();
        Object flags = maps(podSpecs(List.of(object)).getFirst(), "containers").getFirst().get("args");
        return Stream.of(flags).flatMap(list -> ((List<?>) list).stream()).map(String::valueOf).toList();
    }

    private static TreeSet<String> names(List<Map<String, Object>> objects) {
        return objects.stream().map(ChartTest::name).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String name(Map<String, Object> object) {
        String name = object.get("kind") + " " + map(object, "metadata").get("name");
        return name.startsWith("Job ") ? name.replaceFirst("-[0-9a-f]{8}$", "-HASH") : name;
    }

    private static Map<String, Object> map(Map<String, Object> object, String key) {
        return object.get(key) instanceof Map<?, ?> value ? map(value) : Map.of();
    }

    private static Map<String, Object> map(Map<?, ?> value) {
        return value.entrySet().stream().filter(entry -> entry.getValue() != null)
                .collect(Collectors.toMap(entry -> String.valueOf(entry.getKey()), Map.Entry::getValue));
    }

    private static List<Map<String, Object>> maps(Map<String, Object> object, String key) {
        return object.get(key) instanceof List<?> list
                ? list.stream().map(item -> map((Map<?, ?>) item)).toList()
                : List.of();
    }

    private static Map<String, Object> dashboard(boolean actions) {
        return render("dashboard.enabled=true", "dashboard.actions=" + actions).stream()
                .filter(object -> name(object).equals("Deployment test-myriad-dashboard")).findFirst().orElseThrow();
    }
}
