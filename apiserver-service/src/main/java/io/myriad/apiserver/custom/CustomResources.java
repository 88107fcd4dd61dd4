package io.myriad.apiserver.custom;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.schema.Resource;
import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.informer.LocalInformer;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.table.Columns;
import io.myriad.cel.validation.CelEngine;

/**
 * Watches CustomResourceDefinitions and serves the resources that they define. Every API server does this
 * independently and sets the definitions' conditions; the second one finds them set. A resource is served
 * before the condition {@code Established} is written, so that clients that wait for the condition do not get a 404
 * from this server.
 *
 * <p>Definitions are processed one at a time.
 */
public final class CustomResources implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(CustomResources.class);

    private final ResourceCatalog catalog;
    private final Storages storages;
    private final ObjectWriter writer;
    private final CelEngine engine;
    private final ConversionWebhook.@Nullable Dependencies conversions;
    private final InstanceCleanup cleanup;
    private final InstantSource clock;
    private final ServedResource source;
    private final LocalInformer informer;
    private final Map<String, Definition> definitions = new TreeMap<>();
    private final Map<String, ServedDefinition> served = new HashMap<>();
    private volatile Map<GroupVersionKind, Columns<?>> columns = Map.of();

    /**
     * @param catalog the catalog that custom resources are added to
     * @param storages opens their storage
     * @param writer updates the status of CRDs
     * @param engine evaluates CEL validation rules
     * @param cleanup deletes the instances of a terminating CRD
     * @param clock for the transition times of conditions
     * @param conversions the dependencies of conversion webhooks; null if they are never called
     */
    public CustomResources(ResourceCatalog catalog, Storages storages, ObjectWriter writer, CelEngine engine,
            InstanceCleanup cleanup, InstantSource clock, ConversionWebhook.@Nullable Dependencies conversions) {
        this.conversions = conversions;
        this.catalog = catalog;
        this.storages = storages;
        this.writer = writer;
        this.engine = engine;
        this.cleanup = cleanup;
        this.clock = clock;
        ServedResource resource = catalog.state().served(Definition.RESOURCE);
        if (resource == null) {
            throw new IllegalArgumentException("custom resources require " + Definition.RESOURCE);
        }
        this.source = resource;
        this.informer = new LocalInformer("customresourcedefinitions", resource.storage(),
                new LocalInformer.Handler() {
                    @Override
                    public void changed(CachedObject object) {
                        CustomResources.this.changed(new Definition(source.form().decode(object)));
                    }

                    @Override
                    public void removed(String namespace, String name) {
                        CustomResources.this.removed(name);
                    }

                    @Override
                    public void unreadable(CachedObject.Unreadable object) {
                        stopServing(object.name());
                    }
                });
    }

    /** Starts the informer. The future completes when all existing CRDs are served. */
    public CompletableFuture<Void> start() {
        return informer.start().synced();
    }

    /** Returns the printer columns of a custom resource's kind, or null for any other kind. */
    public @Nullable Columns<?> columns(GroupVersionKind kind) {
        return columns.get(kind);
    }

    private synchronized void changed(Definition definition) {
        definitions.put(definition.name(), definition);
        try {
            sync(definition);
        } finally {
            // A CRD that cannot be served can still be deleted.
            if (definition.isDeleting() && definition.hasCleanupFinalizer()) {
                ServedDefinition now = served.get(definition.name());
                cleanup.start(definition, now == null ? null : now.stored(), source);
            }
        }
    }

    private synchronized void removed(String name) {
        Definition gone = definitions.remove(name);
        stopServing(name);
        if (gone != null) {
            catalog.deleted(name);
            syncConflicting(gone);
        }
    }

    /** A CRD that has only become unreadable keeps its names, but its schema and conversion are unknown. */
    private synchronized void stopServing(String name) {
        ServedDefinition old = served.remove(name);
        cleanup.forget(name);
        if (old != null) {
            publish();
            storages.dropCustom(old.definition().resourceIn("v1"));
        }
    }

    /** Resyncs the group's CRDs with naming conflicts, since the changed CRD may have released their names. */
    private void syncConflicting(Definition changed) {
        for (Definition other : List.copyOf(definitions.values())) {
            boolean waits = other.group().equals(changed.group()) && !other.name().equals(changed.name())
                    && !other.isTrue(Definition.NAMES_ACCEPTED);
            if (waits) {
                sync(other);
            }
        }
    }

    /** Syncs a CRD: accepts its names, serves it once it is established, and updates its status. */
    private void sync(Definition definition) {
        Definition decided = decide(definition);
        if (decided.isTrue(Definition.ESTABLISHED)) {
            serve(decided);
        }
        if (decided != definition) {
            boolean namesChanged = !decided.acceptedNames().equals(definition.acceptedNames());
            definitions.put(decided.name(), decided);
            try {
                writer.updateStatus(Definition.RESOURCE, "", decided.object().deepCopy());
            } catch (StatusException e) {
                // On a conflict or deletion, the next watch event triggers another sync.
                if (e.status().reason() != StatusReason.CONFLICT
                        && e.status().reason() != StatusReason.NOT_FOUND) {
                    throw e;
                }
            }
            if (namesChanged) {
                syncConflicting(decided);
            }
        }
    }

    /** Returns the CRD with its desired status; the same instance if the status is up to date. */
    private Definition decide(Definition definition) {
        if (definition.isDeleting()) {
            return definition;
        }
        NameAcceptance.Decision decision = NameAcceptance.decide(definition, definitions.values());
        ObjectNode object = definition.object().deepCopy();
        String now = Timestamps.format(clock.instant().truncatedTo(ChronoUnit.SECONDS));
        boolean changed = !decision.acceptedNames().equals(definition.acceptedNames());
        if (changed) {
            object.withObjectProperty("status").set("acceptedNames", decision.acceptedNames());
        }
        List<NameAcceptance.Condition> conditions = new ArrayList<>(decision.conditions());
        if (Approval.isProtected(definition.group())) {
            Approval approval = Approval.of(definition.object());
            conditions.add(new NameAcceptance.Condition("KubernetesAPIApprovalPolicyConformant",
                    approval.state() == Approval.State.APPROVED ? "True" : "False", approval.state().reason(),
                    approval.detail()));
        }
        for (NameAcceptance.Condition condition : conditions) {
            changed |= Conditions.set(object, condition, now);
        }
        return changed ? new Definition(object) : definition;
    }

    private void serve(Definition definition) {
        ServedDefinition before = served.get(definition.name());
        if (before != null && before.definition().servesSameAs(definition)) {
            return;
        }
        boolean sameObjects = before != null && storesSame(before.definition(), definition);
        ServedDefinition now = ServedDefinition.compile(definition, engine, conversions, (indexer, storedKind) -> {
            if (before != null && !sameObjects) {
                storages.dropCustom(before.definition().resourceIn("v1"));
            }
            return storages.custom(definition.resourceIn(storedKind.version()), definition.namespaced(), storedKind,
                    indexer);
        });
        if (now == null) {
            return;
        }
        served.put(definition.name(), now);
        publish();
        log.info("Serving custom resource {}.{}", definition.plural(), definition.group());
    }

    /** Whether two revisions of a CRD can share the same watch cache. */
    private static boolean storesSame(Definition one, Definition other) {
        Definition.Version first = one.storageVersion();
        Definition.Version second = other.storageVersion();
        return first != null && second != null && one.uid().equals(other.uid())
                && convertsSame(one, other) && first.name().equals(second.name())
                && first.schema().equals(second.schema())
                && one.kind().equals(other.kind()) && one.preservesUnknownFields() == other.preservesUnknownFields()
                && one.versions().stream().map(Definition.Version::selectableFields).toList()
                        .equals(other.versions().stream().map(Definition.Version::selectableFields).toList());
    }

    /**
     * Whether the conversion is unchanged. The cache evaluates selectable fields with the conversion it was created
     * with.
     */
    private static boolean convertsSame(Definition one, Definition other) {
        return one.convertsByWebhook()
                ? one.conversion().equals(other.conversion()) && one.versions().equals(other.versions())
                : !other.convertsByWebhook();
    }

    private void publish() {
        Map<String, TreeMap<String, List<Resource>>> groups = new TreeMap<>();
        List<ServedResource> resources = new ArrayList<>();
        Map<GroupVersionKind, Columns<?>> allColumns = new HashMap<>();
        served.values().stream().sorted(Comparator.comparing(one -> one.definition().name())).forEach(one -> {
            allColumns.putAll(one.columns());
            for (ServedResource resource : one.resources()) {
                resources.add(resource);
                groups.computeIfAbsent(resource.name().group(), group -> new TreeMap<>(VersionOrder::compare))
                        .computeIfAbsent(resource.name().version(), version -> new ArrayList<>())
                        .add(one.definition().isDeleting() ? terminating(resource.resource()) : resource.resource());
            }
        });
        Collection<ResourceCatalog.Group> described = new ArrayList<>();
        groups.forEach((name, versions) -> {
            Map<String, List<Resource>> ordered = new LinkedHashMap<>();
            versions.forEach((version, list) -> ordered.put(version, List.copyOf(list)));
            described.add(new ResourceCatalog.Group(name, versions.firstKey(),
                    Collections.unmodifiableMap(ordered)));
        });
        columns = Map.copyOf(allColumns);
        catalog.replaceCustom(described, resources);
    }

    /** Removes the write verbs from the discovery entry of a resource whose CRD is terminating. */
    private static Resource terminating(Resource resource) {
        Set<String> verbs = new LinkedHashSet<>(resource.verbs());
        verbs.removeAll(Set.of("create", "patch", "update"));
        return new Resource(resource.name(), resource.kind(), resource.singular(), resource.shortNames(),
                resource.categories(), resource.namespaced(), resource.level(), Collections.unmodifiableSet(verbs),
                resource.type(), resource.listType(), resource.subresources());
    }

    /** Stops the informer; served resources remain in the catalog. */
    @Override
    public void close() {
        informer.close();
        cleanup.close();
    }
}
