package io.myriad.controller.certificates;

import java.security.GeneralSecurityException;
import java.util.HashSet;
import java.util.Set;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.tree.JsonNodes;
import io.myriad.certificates.CertificateRequest;
import io.myriad.control.client.ApiPath;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;

/** Approves kubelet client certificate requests if the requester is authorized for automatic approval. */
public final class SigningRequestApprovingController implements LoopController {
    private static final Logger log = LoggerFactory.getLogger(SigningRequestApprovingController.class);
    private static final ApiPath REVIEWS = ApiPath
            .of(new GroupVersionResource("authorization.k8s.io", "v1", "subjectaccessreviews"));
    private static final int WORKERS = 5;

    private final ControllerContext context;
    private final Informer<SigningRequest> requests;
    private final ControlLoop<ObjectKey> loop;

    public SigningRequestApprovingController(ControllerContext context) {
        this.context = context;
        this.requests = SigningRequest.informer(context.informers());
        this.loop = ControlLoop.over(requests, context, WORKERS, this::reconcile);
        requests.addHandler(ControlLoop.enqueueing(loop));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        SigningRequest known = requests.get(key);
        if (known == null || known.state() != SigningRequest.State.PENDING
                || !known.signer().equals(Signer.KUBELET_CLIENT.signerName())) {
            return Requeue.NONE;
        }
        boolean[] refused = new boolean[1];
        ApiErrors.ignoreNotFound(() -> refused[0] = !approve(key.name()));
        // The requester may be granted the permission later.
        return refused[0] ? Requeue.RETRY : Requeue.NONE;
    }

    /** Returns false if the SubjectAccessReview denies the approval. */
    private boolean approve(String name) {
        ObjectNode object = context.client().get(SigningRequest.path(name));
        JsonNode spec = object.path("spec");
        if (SigningRequest.state(object.path("status")) != SigningRequest.State.PENDING) {
            return true;
        }
        CertificateRequest request;
        try {
            request = CertificateRequest.parse(SigningRequest.decode(spec.path("request").asString("")));
        } catch (GeneralSecurityException e) {
            log.warn("Cannot approve CertificateSigningRequest {}: {}", name, e.getMessage());
            return true;
        }
        Set<String> usages = new HashSet<>();
        spec.path("usages").forEach(usage -> usages.add(usage.asString("")));
        if (!Signer.KUBELET_CLIENT.problem(request, usages).isEmpty()) {
            return true;
        }
        if (spec.path("username").asString("").equals(request.commonName()) && isAllowed(spec, "selfnodeclient")) {
            approve(object, "Auto approving self kubelet client certificate after SubjectAccessReview.");
            return true;
        }
        if (isAllowed(spec, "nodeclient")) {
            approve(object, "Auto approving kubelet client certificate after SubjectAccessReview.");
            return true;
        }
        return false;
    }

    private boolean isAllowed(JsonNode requester, String subresource) {
        ObjectNode review = JsonNodes.FACTORY.objectNode().put("apiVersion", "authorization.k8s.io/v1")
                .put("kind", "SubjectAccessReview");
        ObjectNode spec = review.putObject("spec");
        spec.put("user", requester.path("username").asString("")).put("uid", requester.path("uid").asString(""));
        spec.set("groups", requester.path("groups").isArray() ? requester.path("groups") : spec.arrayNode());
        spec.set("extra", requester.path("extra").isObject() ? requester.path("extra") : spec.objectNode());
        spec.putObject("resourceAttributes").put("group", "certificates.k8s.io").put("version", "*")
                .put("resource", "certificatesigningrequests").put("subresource", subresource).put("verb", "create");
        return context.client().create(REVIEWS, review).path("status").path("allowed").asBoolean(false);
    }

    private void approve(ObjectNode request, String message) {
        request.withObject("status").withArray("conditions").addObject().put("type", "Approved").put("status", "True")
                .put("reason", "AutoApproved").put("message", message);
        context.client().update(SigningRequest.path(request.path("metadata").path("name").asString()).sub("approval"),
                request);
    }
}
