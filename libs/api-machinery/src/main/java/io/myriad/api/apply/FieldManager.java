package io.myriad.api.apply;

import java.time.Instant;

/**
 * The field manager and the context of a write.
 *
 * @param manager the manager's name, from {@link ManagedFields#managerName}
 * @param apiVersion the API version of the request, such as {@code apps/v1}
 * @param subresource the subresource of the request, or empty
 * @param reset the reset fields, which this write can neither change nor own: the status for the main resource, and the
 *         spec for the status subresource
 * @param time the time of the write
 */
public record FieldManager(String manager, String apiVersion, String subresource, FieldSet reset, Instant time) {

    FieldManager named(String otherManager) {
        return new FieldManager(otherManager, apiVersion, subresource, reset, time);
    }
}
