package io.myriad.apiserver.admission.webhook;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.admission.AdmittedObjects;
import io.myriad.apiserver.share.RequestContext;

/** Calls all matching validating webhooks in parallel; any of them can reject the request. */
public final class ValidatingWebhooks extends WebhookPlugin {
    public ValidatingWebhooks(WebhookDispatcher dispatcher, AdmittedObjects objects) {
        super(dispatcher, objects);
    }

    @Override
    public String name() {
        return "ValidatingAdmissionWebhook";
    }

    @Override
    public void validate(Attributes write) {
        List<Runnable> calls = new ArrayList<>();
        for (Webhook webhook : dispatcher.webhooks(write)) {
            AdmittedObjects.Version version = dispatcher.match(webhook, write);
            if (version != null) {
                @Nullable
                ObjectNode object = objects.toMatchedVersion(write.object(), write, version);
                calls.add(() -> dispatcher.call(webhook, write, version, object, false));
            }
        }
        if (calls.isEmpty()) {
            return;
        }
        long start = System.nanoTime();
        try {
            if (calls.size() == 1) {
                calls.getFirst().run();
            } else {
                callAll(calls);
            }
        } finally {
            write.warnings().waited(System.nanoTime() - start);
        }
    }

    /** Reports the first rejection in the order of the webhooks. */
    private static void callAll(List<Runnable> calls) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> responses = new ArrayList<>();
            RequestContext request = RequestContext.current();
            calls.forEach(call -> responses.add(threads.submit(() -> request.run(call))));
            for (Future<?> response : responses) {
                response.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StatusException refusal) {
                throw refusal;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StatusException(Status.internal("interrupted"));
        }
    }
}
