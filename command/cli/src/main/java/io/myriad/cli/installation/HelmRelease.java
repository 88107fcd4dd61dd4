package io.myriad.cli.installation;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import org.jspecify.annotations.Nullable;

import io.myriad.local.client.Polling;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.terminal.Progress;
import io.myriad.terminal.TextTable;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The pods of a release of the chart, which are found by their labels. */
public final class HelmRelease extends ContainerInstallation {
    private static final String RELEASE = "app.kubernetes.io/instance";
    private static final String COMPONENT = "app.kubernetes.io/component";
    private static final String CHART = "helm.sh/chart";

    private final Progress progress;
    private final HostCluster host;
    private final String release;
    private final Map<String, LocalPortForward> forwards = new HashMap<>();
    private List<Pod> pods = List.of();

    private HelmRelease(Progress progress, HostCluster host, String release) {
        this.progress = progress;
        this.host = host;
        this.release = release;
    }

    /**
     * Finds the pods of a release, and takes ownership of the host cluster's client.
     *
     * @throws UserError if there are none
     */
    public static HelmRelease find(Progress progress, HostCluster host, String name) throws IOException {
        HelmRelease release = new HelmRelease(progress, host, name);
        try {
            release.refresh();
            if (release.instances().isEmpty()) {
                throw new UserError(release.description() + " has no pods at " + host.server()
                        + "; check --namespace and --context with 'helm list --all-namespaces'");
            }
            return release;
        } catch (IOException | UserError e) {
            release.close();
            throw e;
        }
    }

    @Override
    public void refresh() throws IOException {
        pods = host.call("list pods", client -> client.pods().withLabel(RELEASE, release).list().getItems()).stream()
                .filter(pod -> pod.getMetadata().getLabels().getOrDefault(CHART, "").startsWith("myriad-")).toList();
    }

    @Override
    public String description() {
        return "release '" + release + "' in namespace '" + host.namespace() + "'";
    }

    @Override
    public List<Instance> instances() {
        return pods.stream().filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .flatMap(pod -> kind(component(pod)).stream()
                        .map(kind -> new Instance(name(pod), kind, pod.getSpec().getContainers().getFirst().getArgs())))
                .toList();
    }

    private static String name(Pod pod) {
        return pod.getMetadata().getName();
    }

    private static String component(Pod pod) {
        return pod.getMetadata().getLabels().getOrDefault(COMPONENT, "");
    }

    /** Returns the name of the Secret with the keys, which is also that of the CronJob that renews them. */
    private String pkiName() {
        return pods.stream().flatMap(pod -> pod.getSpec().getVolumes().stream())
                .filter(volume -> volume.getName().equals("pki") && volume.getSecret() != null)
                .map(volume -> volume.getSecret().getSecretName()).findFirst().orElseThrow();
    }

    @Override
    byte[] exec(Instance instance, String... command) throws IOException, InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        try (ExecWatch watch = host.call("run a command in pod " + instance.name(),
                client -> client.pods().withName(instance.name()).inContainer(instance.kind().key())
                        .writingOutput(output).writingError(errors).withReadyWaitTimeout(0).exec(command))) {
            if (!Integer.valueOf(0).equals(watch.exitCode().get(REQUEST_LIMIT.toSeconds(), TimeUnit.SECONDS))) {
                throw new IOException(errors.toString(UTF_8).strip());
            }
            return output.toByteArray();
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("cannot run a command in pod " + instance.name() + ": " + HostCluster.reason(e), e);
        }
    }

    @Override
    public InetSocketAddress address(Instance instance) throws IOException {
        LocalPortForward forward = forwards.remove(instance.name());
        if (forward != null) {
            forward.close();
        }
        forward = host.call("forward a port to pod " + instance.name(),
                client -> client.pods().withName(instance.name())
                        .portForward(clientPort(instance), InetAddress.getLoopbackAddress(), 0));
        forwards.put(instance.name(), forward);
        return new InetSocketAddress(forward.getLocalAddress(), forward.getLocalPort());
    }

    @Override
    public Pki pki(Path scratch) throws IOException {
        new SecretFiles(host, pkiName()).download(scratch);
        return new Pki(scratch);
    }

    @Override
    public Map<String, Source> diagnostics() {
        Map<String, Source> sources = new TreeMap<>();
        TextTable table = new TextTable("POD", "NODE", "PHASE", "CONTAINER", "READY", "RESTARTS", "IMAGE");
        for (Pod pod : pods) {
            for (ContainerStatus status : Stream.concat(pod.getStatus().getInitContainerStatuses().stream(),
                    pod.getStatus().getContainerStatuses().stream()).toList()) {
                table.row(name(pod), pod.getSpec().getNodeName(), pod.getStatus().getPhase(), status.getName(),
                        String.valueOf(status.getReady()), String.valueOf(status.getRestartCount()), status.getImage());
                String file = "logs/" + name(pod) + "." + status.getName();
                sources.put(file + ".log", () -> log(pod, status.getName(), false));
                if (status.getRestartCount() > 0) {
                    sources.put(file + ".previous.log", () -> log(pod, status.getName(), true));
                }
            }
        }
        sources.put("pods.txt", () -> table.toString().getBytes(UTF_8));
        sources.put("events.txt", this::events);
        return sources;
    }

    private byte[] log(Pod pod, String container, boolean previous) throws IOException {
        return host.call("read the log of pod " + name(pod), client -> {
            var logs = client.pods().withName(name(pod)).inContainer(container);
            return (previous ? logs.terminated() : logs).tailingLines(LOG_LINES).withReadyWaitTimeout(0).getLog();
        }).getBytes(UTF_8);
    }

    private byte[] events() throws IOException {
        Set<String> names = pods.stream().map(HelmRelease::name).collect(Collectors.toSet());
        return host.call("list events", client -> client.v1().events().list().getItems()).stream()
                .filter(event -> names.contains(event.getInvolvedObject().getName()))
                .map(event -> String.join("\t", event.getMetadata().getCreationTimestamp(), event.getType(),
                        event.getInvolvedObject().getName(), event.getReason(), event.getMessage()) + "\n")
                .sorted().collect(Collectors.joining()).getBytes(UTF_8);
    }

    @Override
    public boolean hasPersistentData() {
        return pods.stream().filter(pod -> component(pod).equals(ServiceKind.STORE.key()))
                .allMatch(pod -> pod.getSpec().getVolumes().stream()
                        .anyMatch(volume -> volume.getName().equals("data") && volume.getEmptyDir() == null));
    }

    @Override
    public void publishKeys(Pki pki, List<Path> changed, Duration limit) throws IOException, InterruptedException {
        String name = pkiName();
        progress.step("Distributing the keys", step -> {
            CronJob renewal = host.call("read CronJob " + name,
                    client -> client.batch().v1().cronjobs().withName(name).require());
            // Not generateName: fabric8 repeats a request that may have been stored, which would start two Jobs.
            String jobName = name + "-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
            Job job = new JobBuilder().withNewMetadata().withName(jobName).withNamespace(host.namespace())
                    .endMetadata().withSpec(renewal.getSpec().getJobTemplate().getSpec()).build();
            job.addOwnerReference(renewal);
            // The change must not be stored unless its Job can follow.
            host.call("create a Job", client -> client.resource(job).dryRun().create());
            new SecretFiles(host, name).update(pki.directory(), changed);
            try {
                host.call("issue certificates",
                        client -> client.resource(client.resource(job).createOr(existing -> job))
                                .waitUntilCondition(HelmRelease::isComplete, limit.toSeconds(), TimeUnit.SECONDS));
            } catch (IOException e) {
                throw new UserError(e.getMessage() + "; see the pod of Job " + jobName + ", and repeat the command", e);
            }
            refreshMounts(jobName);
            return pki(pki.directory());
        });
    }

    /** A kubelet updates a mounted Secret about once a minute, or at once when the pod changes. */
    private void refreshMounts(String jobName) throws IOException {
        refresh();
        String patch = """
                {"metadata": {"annotations": {"myriad.io/keys-from": "%s"}}}""".formatted(jobName);
        for (Instance server : instances(ServiceKind.APISERVER)) {
            host.call("annotate pod " + server.name(), client -> client.pods().withName(server.name())
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch));
        }
    }

    /** Kubernetes replaces the pods of a service one at a time, as in an upgrade. */
    @Override
    public void restart(Predicate<Instance> chosen, Duration limit) throws IOException, InterruptedException {
        if (!hasPersistentData() && instances(ServiceKind.STORE).size() == 1) {
            throw new UserError(description() + " has one store member without a volume, whose data a restart would"
                    + " lose; raise store.replicas first");
        }
        List<String> components = Stream.concat(instances().stream().filter(chosen).map(Instance::kind).distinct()
                .sorted().map(ServiceKind::key), Stream.of(DASHBOARD)).toList();
        for (String component : components) {
            awaitReady("the restart has stopped", progress, limit);
            progress.step("Restarting the pods of " + component, _ -> {
                new ReleaseWorkloads(host, Map.of(RELEASE, release, COMPONENT, component)).restart(limit);
                return "";
            });
            // Pods that are still terminating have the previous keys.
            Polling.until("old pods of " + component + " are still running", limit, () -> {
                refresh();
                return pods.stream().noneMatch(pod -> component(pod).equals(component)
                        && pod.getMetadata().getDeletionTimestamp() != null);
            });
        }
    }

    @Override
    public Scaler scaler(Duration limit) {
        return new ReleaseScaler(
                new ReleaseWorkloads(host, Map.of(RELEASE, release, COMPONENT, ServiceKind.STORE.key())),
                pkiName().replaceFirst("pki$", "store"), progress, limit);
    }

    @Override
    void restartAtOnce(Duration limit) throws IOException, InterruptedException {
        progress.step("Restarting all services", step -> {
            List<Instance> before = instances();
            for (String pod : Stream
                    .concat(before.stream().map(Instance::name),
                            pods.stream().filter(one -> component(one).equals(DASHBOARD)).map(HelmRelease::name))
                    .toList()) {
                host.call("delete pod " + pod, client -> client.pods().withName(pod).delete());
            }
            Set<String> deleted = pods.stream().filter(pod -> kind(component(pod)).isPresent())
                    .map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
            Polling.until("the pods of " + description() + " are not replaced", limit, () -> {
                refresh();
                return pods.stream().noneMatch(pod -> deleted.contains(pod.getMetadata().getUid()))
                        && instances().size() >= before.size();
            });
            return "";
        });
    }

    private static boolean isComplete(@Nullable Job job) {
        return job != null && job.getStatus() != null && job.getStatus().getCompletionTime() != null;
    }

    @Override
    public void close() {
        for (LocalPortForward forward : forwards.values()) {
            try {
                forward.close();
            } catch (IOException e) {
                // The process is about to exit, which closes the port too.
            }
        }
        host.close();
    }
}
