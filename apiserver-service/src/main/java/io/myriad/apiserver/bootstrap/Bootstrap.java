package io.myriad.apiserver.bootstrap;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.version.Features;
import io.myriad.apiserver.bootstrap.BootstrapTable.Entry;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.isolation.RacingWrite;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.StorageStatus;
import io.myriad.certificates.Reloaded;

/**
 * Creates the objects that every cluster has: namespaces, default RBAC roles and bindings, priority classes, flow
 * control objects, the APIServices of the served versions, and the {@code kubernetes} Service. Existing objects are left unchanged, except for
 * default roles and bindings annotated for reconciliation, which get missing rules and subjects after an upgrade.
 *
 * <p>After a failure {@link #run} continues where it stopped. Several API servers can run this concurrently. The
 * objects are in {@link BootstrapTable}.
 */
public final class Bootstrap {
    private static final String AUTO_UPDATE = "rbac.authorization.kubernetes.io/autoupdate";
    private static final String AUTOMANAGED = "kube-aggregator.kubernetes.io/automanaged";
    /** The only system namespace that can be deleted. It has the Role with which simulated nodes renew their Leases. */
    private static final String NODE_LEASES = "kube-node-lease";
    private static final GroupVersionResource NAMESPACES = new GroupVersionResource("", "v1", "namespaces");
    private static final int CONCURRENT_WRITES = 32;
    /** The fields that say to whom a managed binding or FlowSchema applies. */
    private static final List<String> MANAGED_FIELDS = List.of("/subjects", "/spec/rules");
    /** The attempts to add this server's CAs while other servers add theirs. The next repair continues. */
    private static final int TRUST_ATTEMPTS = 8;
    private static final String CLIENT_TRUST = "extension-apiserver-authentication";
    /** The ConfigMap that records since when legacy service account tokens are tracked, for the token cleaner. */
    private static final String TOKEN_TRACKING = "kube-apiserver-legacy-service-account-token-tracking";
    private static final GroupVersionResource CONFIG_MAPS = new GroupVersionResource("", "v1", "configmaps");
    private static final GroupVersionResource SERVICES = new GroupVersionResource("", "v1", "services");
    private static final GroupVersionResource SERVICE_CIDRS = new GroupVersionResource("networking.k8s.io", "v1",
            "servicecidrs");
    private static final GroupVersionResource API_SERVICES = new GroupVersionResource("apiregistration.k8s.io", "v1",
            "apiservices");
    private static final Logger log = LoggerFactory.getLogger(Bootstrap.class);

    /**
     * The bootstrap settings that depend on the server's flags.
     *
     * @param features the emulated version and its feature gates
     * @param serves whether a built-in API group is served in a version
     * @param serviceAddress the cluster IP of the {@code kubernetes} Service, the first address of the service range
     * @param serviceRanges the service ranges in canonical CIDR form, the primary one first
     * @param securePort the API server's port
     * @param clientTrust the data of the ConfigMap {@code extension-apiserver-authentication}; empty for none
     * @param moreObjects a file with additional objects in the format of {@code objects.jsonl}, or null; entries with
     *         {@code "update":true} also update existing objects, and those with {@code "optional":true} may
     *         be rejected, and those with {@code "managed":true} are restored while the server runs
     */
    public record Settings(Features features, BiPredicate<String, String> serves, String serviceAddress,
            List<String> serviceRanges, int securePort,
            Map<String, String> clientTrust, @Nullable Path moreObjects) {}

    private final ObjectLookup lookup;
    private final ObjectWriter writer;
    private final Settings settings;
    private final InstantSource clock;
    private final Set<List<Object>> ensured = ConcurrentHashMap.newKeySet();
    /** The system namespaces, followed by the objects of {@link #NODE_LEASES} and the managed ones. */
    private volatile List<Entry> maintained = List.of();

    public Bootstrap(ObjectLookup lookup, ObjectWriter writer, Settings settings, InstantSource clock) {
        this.lookup = lookup;
        this.writer = writer;
        this.settings = settings;
        this.clock = clock;
    }

    /** Returns the number of objects ensured so far; another attempt skips them. */
    int progress() {
        return ensured.size();
    }

    /** Creates all missing objects. Throws a StatusException if the store fails. */
    public void run() {
        ensureObjects(settings.clientTrust);
    }

    /** Creates all missing objects, and adds {@code trust} to the published CAs. */
    private void ensureObjects(Map<String, String> trust) {
        List<Entry> entries = BootstrapTable.table(settings.features);
        entries.removeIf(entry -> entry.resource().equals(API_SERVICES)
                && !(settings.serves.test(API_SERVICES.group(), API_SERVICES.version()) && isServed(entry.object())));
        // Namespaces first: everything else lives in them.
        List<Entry> namespaces = entries.stream().filter(entry -> entry.resource().resource().equals("namespaces"))
                .toList();
        List<Entry> others = new ArrayList<>(entries);
        others.removeAll(namespaces);
        others.add(serviceRange());
        others.add(tokenTracking());
        if (!trust.isEmpty()) {
            others.add(clientTrust(trust));
        }
        List<Entry> more = BootstrapTable.read(settings.moreObjects);
        List<Entry> classes = more.stream().filter(entry -> entry.resource().group().equals("storage.k8s.io")).toList();
        more.removeAll(classes);
        others.addAll(more);
        maintained = Stream
                .concat(namespaces.stream(),
                        others.stream().filter(entry -> entry.managed() || entry.namespace().equals(NODE_LEASES)))
                .toList();
        // Users may delete these permanently, so create them only in a new cluster, which has no namespaces yet.
        int made = (isNewCluster() ? ensureAll(classes) : 0) + ensureAll(namespaces) + ensureAll(others)
                + ensureAll(List.of(service()));
        ensured.clear();
        deleteUnservedApiServices();
        if (made > 0) {
            log.info("Created {} default cluster objects", made);
        }
    }

    private boolean isNewCluster() {
        try {
            return lookup.current(NAMESPACES, "", "kube-system") == null;
        } catch (StorageStatus.UnreadableException e) {
            return false;
        }
    }

    /**
     * Restores the objects that kube-apiserver maintains while it runs. Default roles, priority classes and APIServices are
     * restored only at startup, as upstream. Call it after {@link #run}.
     *
     * @param trust reads the current value of {@link Settings#clientTrust}
     */
    public void repair(Supplier<Map<String, String>> trust) {
        maintained.forEach(this::restore);
        List.of(serviceRange(), service(), tokenTracking()).forEach(this::restore);
        Map<String, String> own = trust.get();
        if (!own.isEmpty()) {
            restore(clientTrust(own));
        }
    }

    private void restore(Entry entry) {
        String object = entry.resource().resource() + "/" + entry.name();
        Isolated.run(log, "restore " + object, () -> {
            if (ensure(entry)) {
                log.info("Restored {}, which was deleted", object);
            }
        });
    }

    private boolean isServed(JsonNode apiService) {
        JsonNode spec = apiService.path("spec");
        return settings.serves.test(spec.path("group").stringValue(""), spec.path("version").stringValue(""));
    }

    /** Deletes the APIServices that a server has registered for versions that are now disabled. */
    private void deleteUnservedApiServices() {
        for (ObjectNode apiService : lookup.selectReadable(API_SERVICES, "", "", "")) {
            JsonNode metadata = apiService.path("metadata");
            if (metadata.path("labels").path(AUTOMANAGED).stringValue("").equals("onstart") && !isServed(apiService)) {
                String name = metadata.path("name").stringValue("");
                try {
                    writer.delete(API_SERVICES, "", name);
                } catch (StatusException e) {
                    if (e.status().reason() != StatusReason.NOT_FOUND) {
                        log.warn("Failed to delete APIService {}; the next start tries again: {}", name,
                                e.getMessage());
                    }
                }
            }
        }
    }

    /**
     * Creates missing objects again whenever the file of additional objects changes, because during a chart upgrade
     * servers may start before it is updated. Call it after {@link #run}.
     */
    public AutoCloseable follow(Duration interval) throws IOException {
        Path file = settings.moreObjects;
        if (file == null) {
            return () -> {};
        }
        Reloaded.Source<Path> source = () -> {
            // The CAs read at startup may have been rotated since, and repair() maintains them.
            ensureObjects(Map.of());
            return file;
        };
        return Reloaded.every(interval, List.of(file), source, log::info, log::warn);
    }

    private int ensureAll(List<Entry> entries) {
        Semaphore permits = new Semaphore(CONCURRENT_WRITES);
        int made = 0;
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> results = new ArrayList<>(entries.size());
            for (Entry entry : entries) {
                List<Object> place = List.of(entry.resource(), entry.namespace(), entry.name());
                if (ensured.contains(place)) {
                    continue;
                }
                Callable<Boolean> task = () -> {
                    permits.acquire();
                    try {
                        boolean isNew = ensure(entry);
                        ensured.add(place);
                        return isNew;
                    } catch (StorageStatus.UnreadableException e) {
                        // The repair of an unreadable object needs a ready server.
                        log.warn("Starting without checking {} {}: {}", entry.resource().resource(), entry.name(),
                                e.getMessage());
                        return false;
                    } finally {
                        permits.release();
                    }
                };
                results.add(executor.submit(task));
            }
            for (Future<Boolean> result : results) {
                made += result.get() ? 1 : 0;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof StatusException status
                    ? status
                    : new IllegalStateException(e.getCause());
        }
        return made;
    }

    private boolean ensure(Entry entry) {
        ObjectNode object = entry.object().deepCopy();
        JsonNode conditions = object.path("status").path("conditions");
        conditions.forEach(condition -> ((ObjectNode) condition).put("lastTransitionTime",
                clock.instant().truncatedTo(ChronoUnit.SECONDS).toString()));
        ObjectNode existing = lookup.cached(entry.resource(), entry.namespace(), entry.name());
        if (existing != null) {
            reconcile(entry, existing);
            if (!conditions.isEmpty() && existing.path("status").path("conditions").isEmpty()) {
                writeStatus(entry, object); // the server that created it was interrupted before writing the status
            }
            return false;
        }
        try {
            writer.create(entry.resource(), entry.namespace(), object.deepCopy());
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.ALREADY_EXISTS) {
                if (isClientTrust(entry)) {
                    addTrust(entry, lookup.current(CONFIG_MAPS, entry.namespace(), CLIENT_TRUST));
                }
                return false;
            }
            if (entry.namespace().equals(NODE_LEASES) && !isActive(NODE_LEASES)) {
                // Its deletion needs a ready server, and a later repair creates the object.
                return false;
            }
            if (entry.optional()) {
                log.warn("Failed to create {} {}; the next start tries again: {}", entry.resource().resource(),
                        entry.name(), e.getMessage());
                return false;
            }
            throw e;
        }
        if (object.has("status")) {
            writeStatus(entry, object);
        }
        return true;
    }

    private boolean isActive(String namespace) {
        ObjectNode current = lookup.current(NAMESPACES, "", namespace);
        return current != null && !current.path("metadata").has("deletionTimestamp");
    }

    private void writeStatus(Entry entry, ObjectNode object) {
        ObjectNode current = lookup.current(entry.resource(), entry.namespace(), entry.name());
        if (current != null) {
            current.set("status", object.get("status"));
            updateUnlessChanged(() -> writer.updateStatus(entry.resource(), entry.namespace(), current));
        }
    }

    /**
     * Reconciles an existing object: adds missing rules or subjects to auto-updated default roles and bindings, updates
     * the client CA ConfigMap, adds a second IP family to the default ServiceCIDR, and repairs the legacy token
     * tracking date.
     */
    private void reconcile(Entry entry, ObjectNode existing) {
        if (isClientTrust(entry)) {
            addTrust(entry, existing);
            return;
        }
        if (entry.resource().equals(CONFIG_MAPS) && entry.name().equals(TOKEN_TRACKING)) {
            if (!isDate(existing.path("data").path("since").asString(""))) {
                existing.withObjectProperty("data").set("since", entry.object().path("data").get("since"));
                updateUnlessChanged(() -> writer.update(entry.resource(), entry.namespace(), existing));
            }
            return;
        }
        if (entry.resource().equals(SERVICE_CIDRS)) {
            JsonNode stored = existing.path("spec").path("cidrs");
            JsonNode wanted = entry.object().path("spec").path("cidrs");
            if (stored.size() == 1 && wanted.size() == 2 && stored.path(0).equals(wanted.path(0))) {
                existing.withObjectProperty("spec").set("cidrs", wanted.deepCopy());
                updateUnlessChanged(() -> writer.update(entry.resource(), entry.namespace(), existing));
            }
            return;
        }
        if (entry.managed()) {
            restoreFields(entry, existing);
            return;
        }
        if (entry.update()) {
            // Keep keys that other controllers add, such as signatures.
            ObjectNode data = existing.withObjectProperty("data");
            ObjectNode updated = data.deepCopy();
            entry.object().path("data").forEachEntry(updated::set);
            if (!updated.equals(data)) {
                existing.set("data", updated);
                updateUnlessChanged(() -> writer.update(entry.resource(), entry.namespace(), existing));
            }
            return;
        }
        String list = switch (entry.resource().resource()) {
            case "clusterroles", "roles" -> "rules";
            case "clusterrolebindings", "rolebindings" -> "subjects";
            default -> "";
        };
        // An object that an earlier version created without the annotation follows its current definition.
        boolean allowed = autoUpdate(existing, autoUpdate(entry.object(), "")).equals("true");
        if (list.isEmpty() || !allowed || existing.has("aggregationRule")) {
            return;
        }
        List<JsonNode> missing = new ArrayList<>();
        for (JsonNode wanted : entry.object().path(list)) {
            if (existing.path(list).valueStream().noneMatch(wanted::equals)) {
                missing.add(wanted);
            }
        }
        if (!missing.isEmpty()) {
            ArrayNode target = existing.withArrayProperty(list);
            missing.forEach(target::add);
            updateUnlessChanged(() -> writer.update(entry.resource(), entry.namespace(), existing));
        }
    }

    private void restoreFields(Entry entry, ObjectNode existing) {
        ObjectNode wanted = existing.deepCopy();
        for (String field : List.of("subjects", "spec")) {
            if (entry.object().has(field)) {
                wanted.set(field, entry.object().path(field).deepCopy());
            }
        }
        if (!MANAGED_FIELDS.stream().allMatch(field -> wanted.at(field).equals(existing.at(field)))) {
            updateUnlessChanged(() -> writer.update(entry.resource(), entry.namespace(), wanted));
        }
    }

    private static boolean isClientTrust(Entry entry) {
        return entry.resource().equals(CONFIG_MAPS) && entry.name().equals(CLIENT_TRUST);
    }

    /** Unlike other updates, this one is repeated after a conflict, since each server adds its own CAs. */
    private void addTrust(Entry entry, @Nullable ObjectNode known) {
        Map<String, String> own = new HashMap<>();
        entry.object().path("data").forEachEntry((key, value) -> own.put(key, value.asString("")));
        ObjectNode stored = known;
        for (int attempt = 0; stored != null && attempt < TRUST_ATTEMPTS; attempt++) {
            ObjectNode data = JsonNodes.FACTORY.objectNode();
            PublishedTrust.merge(stored.path("data"), own, clock.instant()).forEach(data::put);
            ObjectNode merged = stored.deepCopy().set("data", data);
            if (data.equals(stored.path("data")) || RacingWrite
                    .attempt(() -> writer.update(CONFIG_MAPS, entry.namespace(), merged), StatusReason.CONFLICT)) {
                return;
            }
            stored = lookup.current(CONFIG_MAPS, entry.namespace(), CLIENT_TRUST);
        }
    }

    private static String autoUpdate(ObjectNode object, String otherwise) {
        return object.path("metadata").path("annotations").path(AUTO_UPDATE).stringValue(otherwise);
    }

    /** Runs an update, ignoring a conflict with another API server that makes the same update. */
    private static void updateUnlessChanged(Runnable update) {
        RacingWrite.attempt(update, StatusReason.CONFLICT);
    }

    private static Entry clientTrust(Map<String, String> trust) {
        ObjectNode object = named("v1", "ConfigMap", CLIENT_TRUST);
        object.withObjectProperty("metadata").put("namespace", "kube-system");
        ObjectNode data = object.putObject("data");
        trust.forEach(data::put);
        return new Entry(CONFIG_MAPS, "kube-system", CLIENT_TRUST, object);
    }

    private Entry tokenTracking() {
        ObjectNode object = named("v1", "ConfigMap", TOKEN_TRACKING);
        object.withObjectProperty("metadata").put("namespace", "kube-system");
        object.putObject("data").put("since", LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).toString());
        return new Entry(CONFIG_MAPS, "kube-system", TOKEN_TRACKING, object);
    }

    private static boolean isDate(String text) {
        try {
            LocalDate.parse(text);
            return true;
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    private Entry service() {
        ObjectNode object = named("v1", "Service", "kubernetes");
        object.withObjectProperty("metadata").put("namespace", "default").putObject("labels")
                .put("component", "apiserver").put("provider", "kubernetes");
        ObjectNode spec = object.putObject("spec");
        spec.put("clusterIP", settings.serviceAddress).putArray("clusterIPs").add(settings.serviceAddress);
        spec.putArray("ports").addObject().put("name", "https").put("port", 443).put("protocol", "TCP")
                .put("targetPort", settings.securePort);
        spec.put("sessionAffinity", "None").put("type", "ClusterIP");
        return new Entry(SERVICES, "default", "kubernetes", object);
    }

    private Entry serviceRange() {
        ObjectNode object = named("networking.k8s.io/v1", "ServiceCIDR", "kubernetes");
        settings.serviceRanges.forEach(object.putObject("spec").putArray("cidrs")::add);
        object.putObject("status").putArray("conditions").addObject().put("type", "Ready").put("status", "True")
                .put("reason", "").put("message", "Kubernetes Service CIDR is ready");
        return new Entry(SERVICE_CIDRS, "", "kubernetes", object);
    }

    private static ObjectNode named(String apiVersion, String kind, String name) {
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }
}
