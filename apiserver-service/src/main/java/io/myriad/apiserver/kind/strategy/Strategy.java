package io.myriad.apiserver.kind.strategy;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.apiserver.kind.validation.NameRule;

/**
 * The defaulting and validation of a kind, as upstream's registry strategies. Receives whole decoded objects in the
 * version of the request. Pure and thread-safe.
 *
 * <p>On create: {@link #applyDefaults}, mutating admission, dropping of disabled fields, {@link #prepareForCreate},
 * {@link #validateCreate}, validating admission. On update: {@link #applyDefaults}, mutating admission,
 * dropping of disabled fields, {@link #prepareForUpdate}, {@link #validateUpdate}, validating admission. So a strategy
 * sees what admission has set, for example when it derives a pod's quality of service from its resources. Before that,
 * the generic registry applies what is common to all kinds: default values of the schema tables, metadata (uid,
 * creationTimestamp, generateName, generation as {@link #tracksGeneration} says) and its validation, and the check for
 * unknown fields.
 */
public interface Strategy {
    /** The part of an object that a write updates. */
    enum Target {
        MAIN, STATUS
    }

    /** Sets defaults that depend on other fields. The default values of the schema tables are already set. */
    default void applyDefaults(ObjectNode object) {}

    /**
     * Whether status patches can skip defaulting and diffing the spec. This requires that {@link #applyDefaults} sets
     * no field outside of {@code spec} from it, and that every element of a keyed list in a valid spec has its key.
     */
    default boolean statusStandsAlone() {
        return false;
    }

    /** Clears fields that cannot be set on create, usually {@code status}. */
    default void prepareForCreate(ObjectNode object) {}

    /** Restores fields from {@code old} that this write cannot change. */
    default void prepareForUpdate(Target target, ObjectNode object, ObjectNode old) {}

    /** Validates a new object, except for its metadata. */
    default List<FieldError> validateCreate(ObjectNode object) {
        return List.of();
    }

    /** Validates an updated object, except for its metadata. */
    default List<FieldError> validateUpdate(Target target, ObjectNode object, ObjectNode old) {
        return List.of();
    }

    /** Returns the naming rule of the kind. */
    default NameRule nameRule() {
        return NameRule.SUBDOMAIN;
    }

    /**
     * Warnings for the client, sent in the Warning header.
     *
     * @param old the previous object, or null on create
     */
    default List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return List.of();
    }

    /** Like {@link #warnings}, for an update of the status. */
    default List<String> statusWarnings(ObjectNode object) {
        return List.of();
    }

    /** Whether {@code metadata.generation} counts changes outside of metadata and status, starting at 1. */
    default boolean tracksGeneration() {
        return false;
    }

    /** Whether PUT creates an object that does not exist. */
    default boolean allowsCreateOnUpdate() {
        return false;
    }

    /** Whether an update without a resource version is accepted. */
    default boolean allowsUnconditionalUpdate() {
        return true;
    }

    /** Fields that a write cannot change, as dotted paths. Managed fields and server-side apply ignore them. */
    default Set<String> resetFields(Target target) {
        return target == Target.MAIN ? Set.of("status") : Set.of("spec");
    }

    /** The {@link #gracePeriodSeconds} of kinds without graceful deletion. */
    long NOT_GRACEFUL = -1;

    /**
     * Returns the grace period of a deletion in seconds. With 0 the object is marked for deletion and removed at once;
     * with {@link #NOT_GRACEFUL} it is removed without being marked.
     *
     * @param requested the grace period in the request, or null
     */
    default long gracePeriodSeconds(ObjectNode object, @Nullable Long requested) {
        return NOT_GRACEFUL;
    }

    /**
     * Returns the path of a {@code MicroTime} that is renewed every few seconds, as in a Lease, or empty. No
     * validation, default or hook of the kind may depend on it: updates that change nothing else are stored without
     * being validated again.
     */
    default List<String> renewedTime() {
        return List.of();
    }

    /**
     * Whether conditions have a {@code lastHeartbeatTime} that is renewed by patches of the status. As with
     * {@link #renewedTime}, nothing may depend on it.
     */
    default boolean hasHeartbeats() {
        return false;
    }

    /** Whether field selectors support {@code metadata.namespace}. */
    default boolean selectableByNamespace() {
        return true;
    }

    /**
     * Returns the selectable fields and their paths, other than {@code metadata.name} and {@code metadata.namespace}.
     */
    default Map<String, List<String>> selectableFields() {
        return Map.of();
    }

    /** Returns the time to live of an object in seconds, 0 for none. */
    default long timeToLiveSeconds(ObjectNode object) {
        return 0;
    }
}
