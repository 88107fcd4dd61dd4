package io.myriad.api.apply;

import java.time.Instant;

/**
 * Who writes an object, and how.
 *
 * @param manager the manager's name, from {@link ManagedFields#managerName}
 * @param apiVersion the version of the object as it is written, such as {@code apps/v1}
 * @param subresource the subresource written, or empty
 * @param reset the fields that this kind of write cannot change and never owns: for the main resource the status, for the
 *            status the spec
 * @param time the time of the write
 */
public record Writer(String manager, String apiVersion, String subresource, FieldSet reset, Instant time) {

    Writer named(String otherManager) {
        return new Writer(otherManager, apiVersion, subresource, reset, time);
    }
}
