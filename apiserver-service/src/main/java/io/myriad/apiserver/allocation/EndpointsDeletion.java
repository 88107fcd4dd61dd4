package io.myriad.apiserver.allocation;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.registry.Metadata;
import io.myriad.apiserver.registry.WriteHooks;

/** Extends the hooks of Services: deletes the Endpoints that have the name of a deleted Service. */
public final class EndpointsDeletion implements WriteHooks {
    private static final Logger LOG = LoggerFactory.getLogger(EndpointsDeletion.class);
    private static final GroupVersionResource ENDPOINTS = new GroupVersionResource("", "v1", "endpoints");

    private final WriteHooks allocation;
    private final ObjectWriter writer;

    public EndpointsDeletion(WriteHooks allocation, ObjectWriter writer) {
        this.allocation = allocation;
        this.writer = writer;
    }

    @Override
    public Outcome beforeWrite(ObjectNode service, @Nullable ObjectNode old, boolean dryRun) {
        return allocation.beforeWrite(service, old, dryRun);
    }

    @Override
    public void afterDelete(ObjectNode service) {
        allocation.afterDelete(service);
        Metadata metadata = Metadata.of(service);
        try {
            writer.delete(ENDPOINTS, metadata.namespace(), metadata.name());
        } catch (StatusException e) {
            // The Service is gone, so its deletion must not be reported as failed.
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                LOG.warn("Could not delete the Endpoints {}/{}: {}", metadata.namespace(), metadata.name(),
                        e.getMessage());
            }
        }
    }
}
