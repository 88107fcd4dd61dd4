package io.myriad.testserver;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.Discovery;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Pki;
import io.myriad.model.pool.NodeSizes;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.ClusterOptions;
import io.myriad.throwaway.ControlPlane;
import io.myriad.throwaway.Installer;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.Namespaces;
import io.myriad.throwaway.SourceFile;
import io.myriad.throwaway.Undo;
import io.myriad.throwaway.WebhookManifests;

/**
 * The operations of the test library. The parameter {@code namespace} limits one to a namespace. One that has to be
 * reverted returns a handle for {@code release} as its first value.
 */
final class Operations {
    private static final int MAX_HANDLES = 100_000;

    private final ClusterDirectory directory;
    private final Map<String, Undo> handles = new ConcurrentHashMap<>();
    private final AtomicLong lastHandle = new AtomicLong();
    private final NodeFailures nodes = new NodeFailures();
    /** Created lazily, because loading it logs, which must not happen while Spring Boot sets up the logging. */
    private final Supplier<TestInterceptor> interceptor = SingletonSupplier.of(TestInterceptor::new);
    private volatile @Nullable ControlPlane controlPlane;

    Operations(ClusterDirectory directory) {
        this.directory = directory;
    }

    /** Returns the beans through which the operations reach into the services. */
    List<Object> beans() {
        return List.of(interceptor.get());
    }

    ControlPlane controlPlane() {
        return Objects.requireNonNull(controlPlane, "the cluster has not been started");
    }

    List<String> run(String operation, QueryParameters in) throws IOException, InterruptedException {
        String namespace = in.text("namespace");
        return switch (operation) {
            case "start" -> start(ClusterOptions.parse(in));
            case "kubeconfig" -> List.of(controlPlane().adminKubeconfig(namespace));
            case "create-namespace" -> createNamespace(in.text("prefix"));
            case "apply" -> {
                installer().apply(manifests(in), namespace);
                yield List.of();
            }
            case "service-account" -> serviceAccount(in.text("name"), manifests(in), namespace);
            case "webhooks" -> webhooks(Integer.parseInt(in.text("port")), manifests(in), namespace);
            case "fail-pods" -> List.of(hold(interceptor.get().pods.fail(clientWithNodes(), namespace,
                    LabelSelector.parse(in.text("selector")), in.text("failure"))));
            case "fail-nodes" -> List.of(
                    hold(nodes.fail(clientWithNodes(), in.all("selector"), NodeOutage.valueOf(in.text("failure")))));
            case "conflict" -> List.of(hold(interceptor.get().conflicts.add(matcher(in, namespace))));
            case "expire-watches" ->
                List.of(Integer.toString(interceptor.get().watches.expire(matcher(in, namespace)::matches)));
            case "outage" -> List.of(hold(interceptor.get().outages.begin(Duration.parse(in.text("duration")))));
            case "requests" ->
                interceptor.get().requests.in(namespace).stream().flatMap(RequestLog.Entry::values).toList();
            case "describe" ->
                List.of(new NamespaceReport(controlPlane().client(), interceptor.get().requests).of(namespace));
            case "other-namespaces" -> controlPlane().namespaces().createdByClientsAfter(namespace);
            case "release" -> release(in.text("handle"));
            default -> throw new UserError("unknown operation " + operation
                    + "; use the same version of myriad-test and myriad-test-server");
        };
    }

    /** Returns warnings for the author of the test. */
    private List<String> start(ClusterOptions options) throws IOException {
        controlPlane = ControlPlane.start(directory, options);
        return Stream.concat(NodeSizes.warnings(options.pools().all(), Map.of()).stream(),
                options.userFlags().warnings().stream()).toList();
    }

    private List<String> createNamespace(String prefix) throws IOException, InterruptedException {
        Namespaces namespaces = controlPlane().namespaces();
        String name = namespaces.create(prefix);
        return List.of(hold(() -> namespaces.delete(name)), name);
    }

    private List<String> serviceAccount(String name, List<Manifest> manifests, String scope)
            throws IOException, InterruptedException {
        String namespace = Namespaces.orDefault(scope);
        Undo undo = installer().applyTemporarily(RbacManifests.relocate(manifests, name, namespace), namespace);
        return List.of(hold(undo), controlPlane().serviceAccountKubeconfig(namespace, name));
    }

    private List<String> webhooks(int port, List<Manifest> manifests, String namespace)
            throws IOException, InterruptedException {
        TlsRelay relay = TlsRelay.open(controlPlane().tls(Pki.Identity.COMPONENT), port);
        try {
            Undo undo = installer().applyTemporarily(
                    WebhookManifests.redirect(manifests, relay.url(), controlPlane().caBundle(), namespace), namespace);
            return List.of(hold(() -> {
                try (relay) {
                    undo.run();
                }
            }));
        } catch (RuntimeException e) {
            relay.close();
            throw e;
        }
    }

    private ApiClient clientWithNodes() {
        if (!controlPlane().options().hasNodes()) {
            throw new UserError("the cluster has no nodes, so no pod runs; set nodes to 1 or more");
        }
        return controlPlane().client();
    }

    private ResourceMatcher matcher(QueryParameters in, String namespace) {
        return ResourceMatcher.of(in.text("resource"), namespace,
                new Discovery(controlPlane().client(), System::nanoTime).known().preferred());
    }

    private Installer installer() {
        return new Installer(controlPlane().client());
    }

    private static List<Manifest> manifests(QueryParameters in) throws IOException {
        return Manifest.parse(SourceFile.read(in.all("source")));
    }

    private String hold(Undo undo) throws IOException, InterruptedException {
        if (handles.size() >= MAX_HANDLES) {
            undo.run();
            throw new UserError(MAX_HANDLES + " namespaces and faults are open; close those that are no longer used");
        }
        String handle = Long.toString(lastHandle.incrementAndGet());
        handles.put(handle, undo);
        return handle;
    }

    private List<String> release(String handle) throws IOException, InterruptedException {
        Undo undo = handles.remove(handle);
        if (undo != null) {
            undo.run();
        }
        return List.of();
    }
}
