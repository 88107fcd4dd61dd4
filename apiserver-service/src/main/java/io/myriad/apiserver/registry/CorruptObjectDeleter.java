package io.myriad.apiserver.registry;

import java.util.List;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.authorization.Authorizer;

/**
 * Deletes corrupt objects, which cannot be decoded or decrypted (upstream's unsafe deletion). Finalizers, preconditions
 * and admission are skipped, since the object cannot be read.
 */
final class CorruptObjectDeleter {
    private static final String VERB = "unsafe-delete-ignore-read-errors";

    private final Authorizer authorizer;

    CorruptObjectDeleter(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    Result delete(ServedResource resource, WriteRequest request) {
        request.warnings().annotate("apiserver.k8s.io/unsafe-delete-ignore-read-error", "");
        GroupVersionResource name = resource.name();
        Authorizer.Decision decision = authorizer.authorize(new Authorizer.Attributes(request.user(), VERB,
                request.namespace(), name.group(), name.version(), name.resource(), "", request.name(), "", ""));
        if (!decision.allowed()) {
            throw new StatusException(Status.forbidden(resource.groupResource(), request.name(),
                    "not permitted to do \"" + VERB + "\", reason: " + decision.reason()));
        }
        return switch (resource.storage().removeUnreadable(request.namespace(), request.name(), request.dryRun())) {
            case MISSING -> throw resource.notFound(request.name());
            case READABLE -> throw new StatusException(Status.conflict(resource.groupResource(), request.name(),
                    "unsafe deletion is not allowed because the object is decodable from storage"));
            case REMOVED -> new Result.Success(200,
                    new Status.Details(request.name(), "", resource.kind().kind(), "", List.of(), 0));
        };
    }
}
