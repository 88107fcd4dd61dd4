package io.myriad.apiserver.registry;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.CodecLimits;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.tree.Nesting;
import io.myriad.api.value.Timestamps;
import io.myriad.api.value.Uuids;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.storage.CachedObject;

/** The dependencies and common steps of all writes: clock, randomness, admission, and managed fields. */
public final class Writes {
    /**
     * The alphabet of generated name suffixes: no vowels, so that no words appear, and no easily confused characters.
     */
    private static final String SUFFIX_LETTERS = "bcdfghjklmnpqrstvwxz2456789";
    private static final int SUFFIX_LENGTH = 5;
    private static final int MAX_GENERATED_PREFIX = 63 - SUFFIX_LENGTH;

    /** The nesting limit of stored objects, with a margin for wrapping them in a list, Table or AdmissionReview. */
    private static final int MAX_DEPTH = CodecLimits.MAX_DEPTH - 10;
    private final Features features;
    private final DisabledFields disabledFields;
    private final AdmissionChain admission;
    private final FieldOwnership ownership;
    private final Map<String, WriteHooks> hooks;
    private final InstantSource clock;
    private final RandomGenerator random;

    Writes(Features features, AdmissionChain admission, FieldOwnership ownership, Map<String, WriteHooks> hooks,
            InstantSource clock,
            RandomGenerator random) {
        this.features = features;
        this.disabledFields = new DisabledFields(features);
        this.admission = admission;
        this.ownership = ownership;
        this.hooks = hooks;
        this.clock = clock;
        this.random = random;
    }

    Writes withHooks(Map<String, WriteHooks> replacement) {
        return new Writes(features, admission, ownership, Map.copyOf(replacement), clock, random);
    }

    public Features features() {
        return features;
    }

    /**
     * Drops the fields of disabled feature gates. As upstream, they have already been recorded in the managed fields.
     *
     * @param old the stored object, or null on a create
     */
    void dropDisabledFields(ServedResource resource, ObjectNode object, @Nullable ObjectNode old) {
        if (!resource.custom()) {
            disabledFields.drop(resource.type(), object, old);
        }
    }

    WriteHooks hooks(ServedResource resource) {
        return resource.custom() ? WriteHooks.NONE : hooks.getOrDefault(resource.name().resource(), WriteHooks.NONE);
    }

    public AdmissionChain admission() {
        return admission;
    }

    FieldOwnership ownership() {
        return ownership;
    }

    public Instant now() {
        return clock.instant();
    }

    /** Appends a random suffix to a {@code generateName} prefix. */
    String generatedName(String prefix) {
        StringBuilder name = new StringBuilder(
                prefix.length() > MAX_GENERATED_PREFIX ? prefix.substring(0, MAX_GENERATED_PREFIX) : prefix);
        for (int i = 0; i < SUFFIX_LENGTH; i++) {
            name.append(SUFFIX_LETTERS.charAt(random.nextInt(SUFFIX_LETTERS.length())));
        }
        return name.toString();
    }

    /** Sets the UID and creation timestamp of a new object, and clears the fields that only the server may set. */
    void initialize(Metadata metadata) {
        for (String field : List.of("deletionTimestamp", "deletionGracePeriodSeconds", "selfLink")) {
            metadata.node().remove(field);
        }
        metadata.node().put("creationTimestamp", Timestamps.format(now()));
        metadata.uid(newUid());
    }

    String newUid() {
        return Uuids.next(random);
    }

    /**
     * Defaults the object's namespace to the request's, and rejects a mismatch.
     *
     * @param namespace the namespace in the URL, empty for cluster-scoped resources
     */
    public static void matchNamespace(Metadata metadata, String namespace) {
        if (namespace.isEmpty() || metadata.namespace().isEmpty()) {
            metadata.namespace(namespace);
        } else if (!metadata.namespace().equals(namespace)) {
            throw new StatusException(Status.badRequest(
                    "the namespace of the provided object does not match the namespace sent on the request"));
        }
    }

    /** Rejects an object whose name is missing or differs from the name in the URL. */
    public static void matchName(Metadata metadata, String name) {
        if (metadata.name().isEmpty()) {
            throw new StatusException(Status.badRequest("name must be provided"));
        }
        if (!metadata.name().equals(name)) {
            throw new StatusException(Status.badRequest("the name of the object (" + metadata.name()
                    + ") does not match the name on the URL (" + name + ")"));
        }
    }

    /** Removes duplicate owner references with a warning. */
    static void removeDuplicateOwners(ObjectNode object, WriteRequest request) {
        removeDuplicateOwners(object, request, "");
    }

    /** Removes duplicate owner references after mutating admission, which is the only time that patches are checked. */
    static void removeDuplicateOwnersAfterAdmission(ObjectNode object, WriteRequest request) {
        removeDuplicateOwners(object, request, " after mutating admission happens");
    }

    private static void removeDuplicateOwners(ObjectNode object, WriteRequest request, String when) {
        List<String> uids = ObjectMetaValidation.removeDuplicateOwners(object);
        if (!uids.isEmpty()) {
            request.warnings().accept(
                    ".metadata.ownerReferences contains duplicate entries" + when
                            + "; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: "
                            + String.join(", ", uids));
        }
    }

    AdmissionPlugin.Attributes attributes(AdmissionPlugin.Operation operation, ServedResource resource,
            WriteRequest request, String name, @Nullable ObjectNode object, @Nullable ObjectNode old) {
        // For a Namespace, the namespace attribute is its own name.
        String namespace = resource.groupResource().equals("namespaces") ? name : request.namespace();
        return new AdmissionPlugin.Attributes(operation, resource.name(), resource.kind(), request.subresource(),
                namespace, name, request.user(), object, old, request.dryRun(), request.warnings());
    }

    /** Throws an Invalid error if there are validation errors. As upstream, it names the stored kind. */
    static void requireValid(ServedResource resource, ObjectNode object, List<FieldError> metadataErrors,
            List<FieldError> kindErrors) {
        List<FieldError> errors = new ArrayList<>(metadataErrors);
        errors.addAll(kindErrors);
        if (Nesting.isDeeperThan(object, MAX_DEPTH)) {
            errors.add(FieldError.forbidden("<nil>",
                    "the object with its managed fields exceeds the max depth of " + MAX_DEPTH));
        }
        if (!errors.isEmpty()) {
            // Upstream reports identical errors of a built-in kind once.
            throw new StatusException(Status.invalid(resource.form().storedKind(), Metadata.of(object).name(),
                    resource.custom() ? errors : errors.stream().distinct().toList()));
        }
    }

    /** Whether any field other than metadata and status differs. */
    static boolean contentChanged(ObjectNode object, ObjectNode old) {
        return !content(object).equals(VALUES, content(old));
    }

    /** Compares numbers by value, regardless of their Java type. */
    private static final Comparator<JsonNode> VALUES = (one, other) -> one.isNumber() && other.isNumber()
            ? one.decimalValue().compareTo(other.decimalValue())
            : one.equals(other) ? 0 : 1;

    private static ObjectNode content(ObjectNode object) {
        ObjectNode copy = JsonNodes.FACTORY.objectNode();
        object.forEachEntry((String name, JsonNode value) -> {
            if (!name.equals("metadata") && !name.equals("status") && !name.equals("kind")
                    && !name.equals("apiVersion")) {
                copy.set(name, value);
            }
        });
        return copy;
    }

    /** Reads the latest stored version of an object, or returns null if there is none. */
    static @Nullable ObjectNode current(ServedResource resource, Metadata metadata) {
        CachedObject stored = resource.storage().get(metadata.namespace(), metadata.name(), "");
        return stored == null ? null : resource.form().decode(stored);
    }
}
