package io.myriad.importer.source;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.schema.Schema;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.importer.copy.Exclusions;
import io.myriad.importer.copy.Gaps;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.Notes;
import io.myriad.importer.launch.ImportSource;
import io.myriad.importer.launch.SourceVersion;
import io.myriad.local.kubeconfig.UserKubeconfig;
import io.myriad.terminal.UserError;

/** Lists the objects of a running cluster. It sends only GET requests, and none for Secrets. */
public final class LiveCluster {
    private static final int OLDEST_MINOR_VERSION = 30;
    private static final Pattern VERSION = Pattern.compile("v1\\.(\\d{1,3})\\.");
    /**
     * These are listed first. Dependents precede their owners, so that objects created during the import have their
     * owners, and definitions precede custom resources.
     */
    private static final List<String> FIRST = List.of("pods", "replicasets.apps", "jobs.batch",
            "persistentvolumeclaims", Resources.CUSTOM_RESOURCE_DEFINITIONS.groupResource());

    private final String context;
    private final ApiClient client;
    private final ObjectSink sink;
    private final Notes notes;
    private final Set<String> definitions = new HashSet<>();

    private LiveCluster(String context, ApiClient client, ObjectSink sink, Notes notes) {
        this.context = context;
        this.client = client;
        this.sink = sink;
        this.notes = notes;
    }

    public static void read(ImportSource.Live source, ObjectSink sink, Notes notes) throws IOException {
        ClientOptions options = UserKubeconfig.read(source.kubeconfigs(), source.context(), "myriad-import");
        try (ApiClient client = ApiClient.create(options.withConnections(1), new CompositeMeterRegistry())) {
            new LiveCluster(source.context(), client, sink, notes).readAll();
        } catch (StatusException | TransportException e) {
            throw unreadable(source.context(), "get nodes", e);
        }
    }

    private static UserError unreadable(String context, String check, RuntimeException cause) {
        return new UserError("cannot read context '" + context + "': " + cause.getMessage()
                + "; check it with: kubectl --context " + context + " " + check, cause);
    }

    /** Returns the empty string if a gateway hides the version. */
    private String version() {
        try {
            return client.send(ApiRequest.of("GET", "/version")).tree().path("gitVersion").asString("");
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.FORBIDDEN || e.status().reason() == StatusReason.NOT_FOUND) {
                return "";
            }
            throw e;
        }
    }

    private void readAll() {
        String version = version();
        notes.version(new SourceVersion(version, false));
        Matcher minor = VERSION.matcher(version);
        if (minor.lookingAt() && Integer.parseInt(minor.group(1)) < OLDEST_MINOR_VERSION) {
            throw new UserError("the cluster runs Kubernetes " + version + ", but the import needs 1."
                    + OLDEST_MINOR_VERSION + " or later");
        }
        Discovery.Snapshot discovery = new Discovery(client, System::nanoTime).known();
        notes.coverage().exported();
        Set<String> unavailableGroups = new HashSet<>();
        for (String api : discovery.missing()) {
            String group = api.substring(0, api.indexOf('/'));
            unavailableGroups.add(group);
            notes.leftOut("APIs that are unavailable in the source", api);
            if (!Exclusions.isRegenerated(new GroupVersionKind(group, "", ""))) {
                notes.coverage().add(new Gaps.Gap(Gaps.Cause.UNAVAILABLE, "", "", "", api + " is unavailable"));
            }
        }
        Set<String> served = discovery.preferred().stream().map(resource -> Key.kindName(resource.kind()))
                .collect(Collectors.toSet());
        notes.coverage().readAll(kind -> !served.contains(kind) && !unavailableGroups.contains(Key.groupOf(kind)));
        discovery.preferred().stream().filter(resource -> resource.verbs().contains("list"))
                .sorted(Comparator.comparingInt(LiveCluster::rank)).forEachOrdered(this::readResource);
    }

    private static int rank(Discovery.ApiResource resource) {
        int index = FIRST.indexOf(resource.name().groupResource());
        return index < 0 ? FIRST.size() : index;
    }

    private void readResource(Discovery.ApiResource resource) {
        String name = resource.name().groupResource();
        boolean builtin = Schema.builtin().resource(resource.name()) != null;
        // Even the metadata of a Secret can repeat its values, in annotations.
        if (resource.name().equals(Resources.SECRETS) || Exclusions.isRegenerated(resource.kind())) {
            notes.leftOut("resources that were not requested: Secrets, and those that the copy has its own of", name);
        } else if (!builtin && !definitions.contains(name)) {
            notes.leftOut("resources of extension servers, of unknown versions, or without a readable CRD",
                    name);
        } else {
            try {
                list(resource);
                notes.coverage().read(Key.kindName(resource.kind()));
            } catch (StatusException | TransportException e) {
                if (e instanceof StatusException refusal && refusal.status().reason() == StatusReason.FORBIDDEN) {
                    notes.forbidden("resources that cannot be listed in all namespaces", name);
                    noteGap(Gaps.Cause.FORBIDDEN, resource, "no permission to list " + name + " in all namespaces");
                } else if (builtin) {
                    throw unreadable(context, "get " + name + " --all-namespaces", e);
                } else {
                    notes.leftOut("resources that the source fails to list", name + ": " + e.getMessage());
                    noteGap(Gaps.Cause.UNAVAILABLE, resource, "the source fails to list " + name);
                }
            }
        }
    }

    private void noteGap(Gaps.Cause cause, Discovery.ApiResource resource, String detail) {
        notes.coverage().add(new Gaps.Gap(cause, Key.kindName(resource.kind()), "", "", detail));
    }

    /** Passes on a resource only after its last page, so that the copy has all of its objects or none. */
    private void list(Discovery.ApiResource resource) {
        Queue<ApiObject> objects = new ArrayDeque<>(Lists.all(client, ApiPath.of(resource.name()), Selection.ALL,
                ApiObject::snapshot));
        for (ApiObject object = objects.poll(); object != null; object = objects.poll()) {
            if (resource.name().equals(Resources.CUSTOM_RESOURCE_DEFINITIONS)) {
                definitions.add(object.name());
            }
            sink.accept(object.tree(), object.toString());
        }
    }
}
