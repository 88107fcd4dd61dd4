package io.myriad.check.run;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.util.function.SingletonSupplier;

import io.myriad.check.input.Installation;
import io.myriad.check.input.Samples;
import io.myriad.check.launch.CheckRequest;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.control.client.TransportException;
import io.myriad.local.cluster.Cluster;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Await;
import io.myriad.throwaway.ControlPlane;
import io.myriad.throwaway.Installer;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.WebhookManifests;

/** Installs the operator's manifests in the cluster of this process, and runs the operator against it. */
public final class ClusterRunner implements Runner {
    private static final Duration BASELINE_QUIET = Duration.ofMillis(500);
    /** They configure the operator's pod or its monitoring, and their own operators are not installed. */
    private static final Set<String> OPTIONAL_GROUPS = Set.of("cert-manager.io", "monitoring.coreos.com");

    final ControlPlane cluster;
    final Traffic traffic;
    final Installation installation;
    final CheckRequest.Limits limits;
    final ClusterObjects objects;
    /** 0 if the operator has no webhooks. */
    final int webhookPort;
    /** Created after the installation, in which the API server validates what it reads. */
    private final Supplier<OperatorContainer> container;
    private final List<String> skipped = new ArrayList<>();
    private List<Manifest> admissionWebhooks = List.of();
    private boolean needsWebhooks;
    private List<String> namespaces = List.of();
    private List<Manifest> installed = List.of();
    private Set<ObjectKey> written = Set.of();

    /** Creates a runner whose operator gets the directory {@code home}, which is emptied before each start. */
    public ClusterRunner(ControlPlane cluster, Traffic traffic, Installation installation, CheckRequest request,
            Path home)
            throws IOException {
        this.cluster = cluster;
        this.traffic = traffic;
        this.installation = installation;
        this.limits = request.limits();
        this.objects = new ClusterObjects(cluster.client(), traffic);
        if (request.webhookPort() > 0 && installation.webhookPort().isEmpty()) {
            throw new UserError(
                    "--webhook-port: the manifests have no webhooks; add their configurations, or remove the flag");
        }
        this.webhookPort = installation.webhookPort().stream()
                .map(port -> request.webhookPort() > 0 ? request.webhookPort() : port).findFirst().orElse(0);
        String proxy = RefusingProxy.start(traffic::contacted);
        this.container = SingletonSupplier
                .of(() -> new OperatorContainer(cluster, installation, request.program(), home, webhookPort, proxy));
    }

    /** Applies the manifests, and creates the namespaces that they or the samples only name. */
    public void install(List<Manifest> sampleDocuments) throws IOException {
        sampleDocuments.stream().filter(sample -> sample.kind().equals("Secret"))
                .forEach(secret -> traffic.secrets.add(secret.object()));
        List<Manifest> manifests = new ArrayList<>(installation.manifests());
        sampleDocuments.stream().filter(Samples::isPrerequisite).forEach(manifests::add);
        Set<String> definedGroups = manifests.stream().filter(manifest -> manifest.kind().equals(Manifest.DEFINITION))
                .map(manifest -> manifest.object().path("spec").path("group").stringValue(""))
                .collect(Collectors.toSet());
        // An APIService would have no backend, and so break discovery.
        Predicate<Manifest> unusable = manifest -> manifest.kind().equals("APIService")
                || (OPTIONAL_GROUPS.contains(manifest.type().group())
                        && !definedGroups.contains(manifest.type().group()));
        manifests.stream().filter(unusable).forEach(manifest -> skipped.add(manifest.kind() + " " + manifest.name()));
        manifests.removeIf(unusable);
        if (webhookPort > 0) {
            if (isWebhookPortOpen()) {
                throw new UserError("another program listens on the webhooks' port " + webhookPort
                        + "; stop it, or give the operator another port and pass that with --webhook-port");
            }
            List<Manifest> redirected = WebhookManifests.redirect(manifests,
                    "https://" + Cluster.ADDRESS + ":" + webhookPort,
                    cluster.caBundle(), "");
            admissionWebhooks = redirected.stream().filter(WebhookManifests::isConfiguration).toList();
            manifests.removeIf(manifest -> WebhookManifests.webhooks(manifest).findAny().isPresent());
            redirected.stream().filter(manifest -> !WebhookManifests.isConfiguration(manifest)).forEach(manifests::add);
        }
        namespaces = Stream.concat(Stream.of(installation.namespace(), installation.defaultNamespace()),
                Stream.concat(manifests.stream(), sampleDocuments.stream()).map(Manifest::namespace))
                .filter(name -> !name.isEmpty()).distinct().toList();
        Manifest account = new Manifest("its binding",
                Manifest.newObject("v1", "ServiceAccount", installation.serviceAccount()));
        account.metadata().put("namespace", installation.namespace());
        manifests.addFirst(account);
        namespaces.forEach(
                name -> manifests.addFirst(new Manifest("its name", Manifest.newObject("v1", "Namespace", name))));
        installed = manifests;
        applyAsBaseline(manifests);
        needsWebhooks = installation.needsWebhooks(sampleDocuments, objects.preferredVersions());
    }

    private void applyAsBaseline(List<Manifest> manifests) {
        new Installer(cluster.client()).apply(manifests, installation.defaultNamespace());
        namespaces.forEach(cluster.namespaces()::awaitUsable);
        takeBaseline();
    }

    /** Returns what the installation and the operator's process lack. */
    public List<String> notes() throws IOException {
        List<String> notes = new ArrayList<>(installation.notes());
        notes.addAll(container.get().notes());
        if (!skipped.isEmpty()) {
            notes.addFirst("not installed: " + String.join(", ", skipped));
        }
        return notes;
    }

    private void takeBaseline() {
        Await.until("the manifests' own workloads keep changing",
                () -> traffic.clusterQuiet().compareTo(BASELINE_QUIET) > 0);
        objects.takeBaseline();
    }

    /** Whether the operator has started only when it serves its webhooks. */
    boolean needsWebhooks() {
        return needsWebhooks;
    }

    boolean isWebhookPortOpen() {
        try (Socket _ = new Socket(InetAddress.ofLiteral(Cluster.ADDRESS), webhookPort)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Starts the operator with new files, as a restarted container has. */
    OperatorProcess startOperator(Consumer<String> log) throws IOException {
        return OperatorProcess.start(container.get().prepare(), log);
    }

    /** Undoes the last run. If that has deleted a namespace, the manifests in it are installed again. */
    private void revert() {
        objects.revert(written);
        Set<String> deleted = written.stream().filter(key -> key.groupResource().equals("namespaces"))
                .map(ObjectKey::name)
                .filter(namespaces::contains).collect(Collectors.toSet());
        if (!deleted.isEmpty()) {
            Installer installer = new Installer(cluster.client());
            applyAsBaseline(installed.stream()
                    .filter(manifest -> deleted
                            .contains(installer.path(manifest, installation.defaultNamespace()).namespace()))
                    .toList());
        }
        written = Set.of();
    }

    @Override
    public Run run(Plan plan) throws IOException, InterruptedException {
        try {
            return revertAndRun(plan);
        } catch (TransportException e) {
            throw new NoResponse(e);
        }
    }

    private Run revertAndRun(Plan plan) throws IOException, InterruptedException {
        revert();
        if (!admissionWebhooks.isEmpty()) {
            new Installer(cluster.client()).apply(admissionWebhooks, "");
        }
        Scenario scenario = new Scenario(this, plan);
        try {
            return scenario.run();
        } finally {
            written = scenario.written();
        }
    }

    @Override
    public void addUnrelatedObjects(Progress.Step progress) throws IOException, InterruptedException {
        try {
            revert();
            UnrelatedObjects.create(cluster, progress);
            takeBaseline();
        } catch (TransportException e) {
            throw new NoResponse(e);
        }
    }
}
