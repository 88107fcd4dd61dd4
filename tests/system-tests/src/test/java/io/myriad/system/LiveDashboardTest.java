package io.myriad.system;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.Await;
import io.myriad.testing.Peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** {@code myriad dashboard} in headless Chromium, which is {@code $CHROMIUM} or Debian's. */
@Tag("browser")
class LiveDashboardTest {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";
    private static final Pattern LINK = Pattern.compile("http://\\S+#token=\\w{64}");
    private static final String OBJECTS = """
            apiVersion: v1
            kind: Pod
            metadata:
              name: marked
              ownerReferences: [{apiVersion: example.com/v1, kind: <i>, name: "MARKUP", uid: a, controller: true}]
            spec:
              nodeName: node-0
              containers: [{name: app, image: app, command: [sh, -c, "echo '\\e[31mred\\e[0m MARKUP'; sleep infinity"]}]
            ---
            apiVersion: v1
            kind: Event
            metadata: {name: marked}
            involvedObject: {kind: Pod, namespace: default, name: marked}
            message: "MARKUP"
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: huge}
            spec:
              containers: [{name: app, image: "MARKUP", resources: {requests: {cpu: 1000}}}]
            """.replace("MARKUP", MARKUP);
    private static final String FAILING = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: pay, namespace: kube-public}
            spec:
              selector: {matchLabels: {app: pay}}
              template:
                metadata: {labels: {app: pay}, annotations: {myriad.io/fail: oom}}
                spec: {containers: [{name: app, image: "pay:2"}]}
            ---
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: backup, namespace: kube-public}
            spec:
              schedule: "@daily"
              suspend: true
              jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app}]}}}}
            """;
    private static final String LAYOUT_FAULTS = """
            () => [...document.querySelectorAll('main, aside, .segments, tbody tr')].filter(element =>
                element.scrollWidth > element.clientWidth + 1 || element.getBoundingClientRect().right > innerWidth
                || (element.matches('tr') && element.clientHeight > 150)).map(element => element.outerHTML)""";
    private static final String AXE_VIOLATIONS = """
            async () => (await axe.run({preload: false})).violations.map(one => one.id + ': ' + one.nodes[0].html)""";
    private static final String HAS_RED_PIXELS = """
            () => {
              const canvas = document.querySelector('.map canvas');
              const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d');
              copy.drawImage(canvas, 0, 0);
              const {data} = copy.getImageData(0, 0, canvas.width, canvas.height);
              return data.filter((red, i) => i % 4 === 0 && red > 200 && data[i + 1] < 60).length > 5000;
            }""";

    @TempDir
    static Path home;
    private static TestCluster cluster;
    private static Program myriad;
    private static Program kubectl;
    private static Running dashboard;
    private static Playwright playwright;
    private static Browser browser;

    private final List<String> errors = new ArrayList<>();
    private Page page;
    private URI link;

    @BeforeAll
    static void start() throws Exception {
        String kubeconfig = new MyriadCommand(home).kubeconfig().toString();
        kubectl = new Program(Peers.program("kubectl"), home, Map.of("KUBECONFIG", kubeconfig))
                .within(TestCluster.PATIENCE);
        myriad = new Program(MyriadCommand.checkout().resolve("myriad"), home, MyriadCommand.TRAINING)
                .within(TestCluster.PATIENCE)
                .with("MYRIAD_HOME", home.resolve("myriad").toString()).with("KUBECONFIG", kubeconfig);
        cluster = TestCluster.create(home, "myriad", "--nodes=9", "--zones=3", "--schedulers=2");
        kubectl.run("create", "deployment", "web", "--image=nginx", "--replicas=20");
        kubectl.runWith(OBJECTS, "create", "-f-");
        dashboard = dashboard("--actions", "--port=0");
        playwright = Playwright
                .create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        browser = playwright.chromium().launch(new BrowserType.LaunchOptions()
                .setExecutablePath(Path.of(System.getenv().getOrDefault("CHROMIUM", "/usr/bin/chromium"))));
        PlaywrightAssertions.setDefaultAssertionTimeout(120_000);
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable started : Arrays.asList(playwright, dashboard, cluster)) {
            if (started != null) {
                started.close();
            }
        }
    }

    @BeforeEach
    void open() {
        page = browser.newPage();
        page.setDefaultTimeout(120_000);
        page.onPageError(errors::add);
        page.onConsoleMessage(message -> {
            if (message.type().equals("error")) {
                errors.add(message.text());
            }
        });
        link = link(myriad.run("dashboard", "--no-browser"));
        page.navigate(link.toString());
        labeled("Pods ready").containsText("21 of 22");
    }

    @AfterEach
    void theConsoleHasNoError() {
        page.close();
        assertThat(errors).isEmpty();
    }

    @Test
    @Tag("ci")
    void numbersAgreeWithKubectl() {
        labeled("Nodes ready").containsText("of " + count("nodes"));
        labeled("Pods ready")
                .containsText(count("pods", "--field-selector=status.phase=Running") + " of " + count("pods"));
        labeled("Pods pending").hasText("Pods pending" + count("pods", "--field-selector=status.phase=Pending"));

        page.locator(".map canvas").hover(new Locator.HoverOptions().setPosition(20, 60));
        element(".tooltip").hasText(
                Pattern.compile("^node-0.*Pods" + count("pods", "--field-selector=spec.nodeName=node-0") + "$"));
        page.mouse().down();
        page.mouse().up();
        element("aside tbody tr").hasCount(count("pods", "--field-selector=spec.nodeName=node-0"));
        labeled("Events").containsText("RegisteredNode");

        view("view=flow");
        Await.until("the page has the cause of 'explain pending'", TestCluster.PATIENCE,
                () -> page.locator("td.wide").textContent()
                        .equals(JsonMapper.shared().readTree(myriad.run("explain", "pending", "--output=json"))
                                .at("/pending/0/cause").asString()));
        view("view=workloads");
        element("td a").hasText(new String[]{"huge", "marked", "web"});
    }

    @Test
    void aFailedZoneTurnsRedAndRecovers() {
        field("Target").selectOption("zone-b");
        element(".command").hasText("myriad nodes fail topology.kubernetes.io/zone=zone-b --kind=not-ready");
        assertThat(page.evaluate(HAS_RED_PIXELS)).isEqualTo(false);

        run("Outage of 3 nodes");
        element(".group[title=zone-b]").containsText("3 of 3 not ready");
        assertThat(page.evaluate(HAS_RED_PIXELS)).isEqualTo(true);
        assertThat(kubectl.run("get", "nodes").lines()).filteredOn(line -> line.contains("NotReady")).hasSize(3);
        labeled("Needs attention").containsText(Pattern.compile("Degraded.*NodeNotReady"));

        field("Action").selectOption("Recover");
        run("Recovered 3 nodes");
        labeled("Nodes ready").containsText("9 of 9");
        labeled("Pods ready").containsText("21 of 22");
        assertThat(page.evaluate(HAS_RED_PIXELS)).isEqualTo(false);
    }

    @Test
    void showsWhyAWorkloadIsDown() {
        kubectl.runWith(FAILING, "create", "-f-");
        try {
            labeled("Needs attention").containsText("OOMKilled: container app exited with code 137");
            view("view=workloads");
            field("Namespace").selectOption("kube-public");
            element("td a").hasText(new String[]{"pay", "backup"});
            field("Search").fill("OOMKilled");
            element("td a").hasText(new String[]{"pay"});

            page.locator("td a").click();
            labeled("State").containsText("New replicas1Old replicas0Imagepay:2");
            page.locator("aside td.name a").click();
            labeled("Containers").containsText("Last state: OOMKilled, exit code 137");
        } finally {
            page.close();
            kubectl.runWith(FAILING, "delete", "--cascade=foreground", "-f-");
        }
    }

    @ParameterizedTest
    @CsvSource({"390, light", "1440, dark"})
    void fitsTheScreenAndIsAccessible(int width, String theme) throws IOException {
        try (InputStream axe = getClass()
                .getResourceAsStream("/META-INF/resources/webjars/axe-core/4.6.3/axe.min.js")) {
            page.addInitScript(new String(axe.readAllBytes(), UTF_8));
        }
        // Only the first complete update is applied, so that the page does not change while it is examined.
        page.addInitScript("""
                const parse = JSON.parse;
                let first;
                JSON.parse = text => {
                  const value = parse(text);
                  if (value?.summary) first ??= value;
                  return value?.cells && first && value !== first ? {cells: [], removed: [], flow: []} : value;
                };""");
        page.setViewportSize(width, 844);
        for (String query : List.of("view=nodes", "view=workloads", "view=clients", "view=control-plane",
                "open=/Node/node-0", "view=flow&open=default/Deployment/web", "open=default/Pod/marked")) {
            view(query + "&theme=" + theme);
            page.locator(query.contains("open=") ? "aside .events" : ".card").first().waitFor();

            assertThat(page.evaluate(LAYOUT_FAULTS)).as(query).isEqualTo(List.of());
            assertThat(page.evaluate(AXE_VIOLATIONS)).as(query).isEqualTo(List.of());
        }
        // Playwright refuses to click what the panel covers.
        field("Search").click();
        field("Connection").click();
    }

    @Test
    void followsAClusterThroughTheLossOfAllNodesARestartAndItsDeletion() throws Exception {
        Path other = Files.createDirectory(home.resolve("other"));
        try (TestCluster small = TestCluster.create(other, "myriad", "--nodes=2");
                Running command = dashboard(myriad.with("MYRIAD_HOME", other.resolve("myriad").toString()),
                        "--actions", "--port=0")) {
            link = link(command.output());
            page.navigate(link.toString());
            element("button.primary").isDisabled();
            field("Target").selectOption("all nodes");
            run("Fail all working nodes?");
            page.keyboard().press("Enter");
            labeled("Try it").containsText("Nothing was changed");

            field("Target").selectOption("node-0");
            run("Outage of 1 node");
            labeled("CPU requested").containsText("of 32 coresexcludes failed nodes");
            field("Target").selectOption("node-1");
            run("Fail all working nodes?");
            page.locator("dialog .danger").click();
            labeled("Nodes ready").containsText("0 of 2");
            view("open=/Node/node-1");
            element("aside option").hasText(new String[]{"Recover"});
            view("view=nodes");
            field("Action").selectOption("Recover");
            run("Recovered 2 nodes");

            small.run("stop");
            labeled("Connection").hasText("Stale");
            small.run("start");
            labeled("Connection").hasText("Live");

            page.close();
            small.run("delete", "cluster");
            Await.until("the command ends", TestCluster.PATIENCE, () -> !command.isAlive());
            assertThat(command.output()).contains("cluster 'myriad' was deleted");
        }
    }

    @Test
    void scalesAPool() {
        field("Action").selectOption("Scale");
        field("Size").fill("200");
        field("Target").selectOption("default");
        labeled("Size").hasValue("9");
        for (String size : List.of("12", "9")) {
            field("Size").fill(size);
            element(".command").hasText("myriad scale nodes " + size + " --pool=default");
            run("Scaled to " + size + " nodes");
            element("[aria-label^='Map of " + size + " nodes']").isVisible();
        }
    }

    @Test
    void theKeyboardSufficesAndTheUrlKeepsTheView() {
        page.keyboard().press("/");
        page.keyboard().type("marked");
        labeled("Node map").containsText("Matches: 1 pod, 1 node");
        field("Group by").selectOption("pool");
        element(".group h3").hasText(new String[]{"default"});
        page.locator(".map canvas").press("End");
        element(".tooltip").containsText("node-8");
        page.keyboard().press("Enter");
        labeled("Node node-8").isFocused();

        page.reload();

        labeled("Node node-8").containsText("kubernetes.io/hostname=node-8");
        labeled("Search").hasValue("marked");
        page.keyboard().press("Escape");
        element("aside").hasCount(0);
        field("Search").fill("app=web");
        labeled("Node map").containsText("Matches: 20 pods");
    }

    @Test
    @Tag("ci")
    void markupIsShownAsText() {
        view("open=default/Pod/marked");
        element("aside .legend").containsText("<i>" + MARKUP);
        labeled("Log").containsText("red " + MARKUP);
        element(".log .bad").hasText("red");
        labeled("Events").containsText(MARKUP);
        view("open=default/Pod/huge");
        labeled("Containers").containsText(MARKUP);

        kubectl.call("get", "pods", "--as=" + MARKUP);
        view("view=clients");
        labeled("Who costs what").containsText(MARKUP);

        // The API server refuses markup in the names and labels of Nodes, so the responses get it on their way.
        page.route("**/api/node?*", route -> route
                .fulfill(new Route.FulfillOptions().setBody(route.fetch().text().replace("zone-a", MARKUP))));
        page.addInitScript("const parse = JSON.parse; JSON.parse = text => parse(text.replace(/zone-a|node-8/g, '"
                + MARKUP + "'))");
        view("open=/Node/node-0");
        labeled("Labels").containsText(MARKUP);
        element(".group h3").containsText(new String[]{MARKUP});
        field("Group by").selectOption("pool");
        element(".group").hasCount(1);
        page.locator(".map canvas").press("Home");
        element(".tooltip").containsText(MARKUP);
        element("img[src=x]").hasCount(0);
        page.unrouteAll();
    }

    @Test
    void showsAHandOverAndTheCostOfClients() throws Exception {
        view("view=control-plane");
        String leader = cluster.leader("scheduler").name();
        element("[aria-label=Scheduler] li:has(.leader)").containsText(leader);
        labeled("Raft").containsText(" ms");

        cluster.run("restart", leader);
        labeled("Leaders").containsText((leader.endsWith("1") ? "scheduler-2" : "scheduler-1") + " took over");

        assertThat(count("pods", "--selector=matches=nothing", "--as=lister", "--as-group=system:masters")).isZero();
        JsonNode clients = JsonMapper.shared().readTree(myriad.run("top", "clients", "--output=json")).path("clients");
        assertThat(clients).filteredOn(one -> one.path("user").asString().equals("lister")).singleElement()
                .matches(one -> one.path("scannedPerSecond").asDouble() > 0
                        && one.path("bytesPerSecond").asDouble() > 0);
        assertThat(clients).filteredOn(one -> one.path("user").asString().equals("myriad:dashboard-actions"))
                .singleElement()
                .matches(one -> one.path("watches").asInt() == 10);
    }

    @Test
    @Tag("ci")
    void itsIdentitiesCannotReadSecrets() {
        for (String user : List.of("myriad:dashboard", "myriad:dashboard-actions")) {
            assertThat(kubectl.run("auth", "can-i", "--list", "--as=" + user, "--as-group=system:monitoring"))
                    .contains("pods/log").doesNotContain("secrets", "*.*");
        }
        assertThat(kubectl.call("auth", "can-i", "patch", "nodes", "--as=myriad:dashboard").out()).startsWith("no");
    }

    @Test
    @Tag("ci")
    void aUsedLinkAdmitsNoOtherBrowser() {
        try (Page other = browser.newPage()) {
            other.navigate(link.toString());
            PlaywrightAssertions.assertThat(other.locator("main")).containsText("not signed in");
        }
    }

    @Test
    void reconnectsAfterTheCommandWasKilled() throws Exception {
        TestCluster.kill(dashboard.pid());
        labeled("Connection").hasText("Disconnected");

        dashboard = dashboard("--actions", "--port=" + link.getPort());

        labeled("Connection").hasText("Live");
        errors.removeIf(error -> error.contains("net::ERR_"));
    }

    @Test
    void withAKubeconfigItLeavesOutWhatOnlyMyriadKnows() throws Exception {
        try (Running plain = dashboard("--context=myriad-myriad", "--port=0")) {
            link = link(plain.output());
            page.navigate(link.toString());
            labeled("Pods ready").containsText("21 of 22");
            labeled("Try it").hasCount(0);
            labeled("Views").not().containsText("Clients");
            view("view=control-plane");
            labeled("Scheduler").containsText("leader");
            labeled("Raft").hasCount(0);
            page.close();
        }
    }

    private static Running dashboard(String flag, String port) throws IOException {
        return dashboard(myriad, flag, port);
    }

    private static Running dashboard(Program program, String flag, String port) throws IOException {
        Running running = program.start(Files.createTempFile(home, "dashboard", ".log"), "dashboard", "--no-browser",
                flag, port);
        Await.until("the dashboard prints its link", TestCluster.PATIENCE,
                () -> !running.isAlive() || LINK.matcher(running.output()).find());
        assertThat(running.isAlive()).as(running.output()).isTrue();
        return running;
    }

    private static URI link(String output) {
        return URI.create(LINK.matcher(output).results().findFirst().orElseThrow().group());
    }

    private static int count(String... arguments) {
        return (int) kubectl
                .call(Stream.concat(Stream.of("get", "--all-namespaces", "--output=name"), Stream.of(arguments))
                        .toArray(String[]::new))
                .out().lines().count();
    }

    private void run(String result) {
        page.locator("button.primary").click();
        labeled("Try it").containsText(result);
    }

    private void view(String query) {
        page.navigate(link.resolve("/?" + query).toString());
    }

    private Locator field(String label) {
        return page.locator("[aria-label='" + label + "']");
    }

    private LocatorAssertions labeled(String label) {
        return PlaywrightAssertions.assertThat(field(label));
    }

    private LocatorAssertions element(String selector) {
        return PlaywrightAssertions.assertThat(page.locator(selector));
    }
}
