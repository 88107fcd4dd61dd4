package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.share.CpuClock;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage.ListQuery;
import io.myriad.apiserver.storage.ObjectStorage.ListResult;
import io.myriad.apiserver.storage.ObjectStorage.VersionMatch;

/**
 * Deletes all objects that match a list request. Not atomic: after a failure the remaining objects stay, as in
 * kube-apiserver.
 */
final class CollectionDeleter {
    private static final int CONCURRENT_DELETIONS = 16;
    private static final int PAGE_SIZE = 10_000;
    /** One in this many deletions runs on the request's own thread, which has a CPU clock if the request is long. */
    static final int SAMPLE_EVERY = 256;

    private final Deleter deleter;

    CollectionDeleter(Deleter deleter) {
        this.deleter = deleter;
    }

    /**
     * Deletes the objects that match {@code query}; only one page of them if it has a limit.
     *
     * @return the objects as they were listed
     */
    Result delete(ServedResource resource, ListQuery query, WriteRequest request, DeleteOptions options) {
        ListQuery page = query.limit() > 0 ? query : withLimit(query, PAGE_SIZE);
        List<CachedObject> listed = new ArrayList<>();
        while (true) {
            ListResult result = resource.storage().list(page);
            deleteAll(resource, result.items(), request, options);
            if (query.limit() > 0) {
                return new Result.Listing(resource, result);
            }
            listed.addAll(result.items());
            if (result.continueToken().isEmpty()) {
                return new Result.Listing(resource,
                        new ListResult(result.resourceVersion(), List.copyOf(listed), "", null, listed.size()));
            }
            page = new ListQuery(query.selection(), "", VersionMatch.UNSET, PAGE_SIZE, result.continueToken());
        }
    }

    private static ListQuery withLimit(ListQuery query, long limit) {
        return new ListQuery(query.selection(), query.resourceVersion(), query.match(), limit, query.continueToken());
    }

    private void deleteAll(ServedResource resource, List<CachedObject> objects, WriteRequest request,
            DeleteOptions options) {
        RequestContext context = RequestContext.current();
        Semaphore permits = new Semaphore(CONCURRENT_DELETIONS);
        List<Future<?>> deletions = new ArrayList<>(objects.size());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (CachedObject object : objects) {
                permits.acquire();
                context.progressed();
                FutureTask<?> deletion = new FutureTask<>(() -> {
                    try {
                        deleteOne(resource, object, request, options);
                    } finally {
                        permits.release();
                    }
                }, true);
                deletions.add(deletion);
                if (deletions.size() % SAMPLE_EVERY == 0) {
                    long startNanos = CpuClock.nanos();
                    deletion.run();
                    context.chargeSample(CpuClock.nanos() - startNanos, SAMPLE_EVERY);
                } else {
                    threads.execute(deletion);
                }
            }
            for (Future<?> deletion : deletions) {
                deletion.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted before all objects were deleted", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof StatusException refused
                    ? refused
                    : new IllegalStateException(e.getCause());
        }
    }

    private void deleteOne(ServedResource resource, CachedObject object, WriteRequest request,
            DeleteOptions options) {
        try {
            deleter.delete(resource, object, request.named(object.namespace(), object.name()), options);
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
        }
    }
}
