package io.myriad.controller.certificates;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Timestamps;
import io.myriad.certificates.CertificateRequest;
import io.myriad.certificates.CertificateSigner;
import io.myriad.certificates.Pem;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** Issues certificates for approved requests to the built-in signers. */
public final class SigningRequestSigningController implements LoopController {
    private static final Logger log = LoggerFactory.getLogger(SigningRequestSigningController.class);
    private static final int WORKERS = 5;

    /** A signer and its CA. */
    private record Issuer(Signer signer, SigningOptions.Authority authority) {}

    private final ControllerContext context;
    private final Map<String, Issuer> issuers = new HashMap<>();
    private final Duration longest;
    private final Informer<SigningRequest> requests;
    private final ControlLoop<ObjectKey> loop;

    /** @throws IOException if a CA cannot be loaded; the message names the file */
    public SigningRequestSigningController(SigningOptions options, ControllerContext context) throws IOException {
        this.context = context;
        this.longest = options.duration();
        for (Map.Entry<Signer, SigningOptions.Authority> one : options.authorities().entrySet()) {
            read(one.getValue());
            issuers.put(one.getKey().signerName(), new Issuer(one.getKey(), one.getValue()));
        }
        this.requests = SigningRequest.informer(context.informers());
        this.loop = ControlLoop.over(requests, context, WORKERS, this::reconcile);
        requests.addHandler(ControlLoop.enqueueing(loop));
    }

    private static CertificateSigner read(SigningOptions.Authority authority) throws IOException {
        return CertificateSigner.read(authority.certificate(), authority.key());
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        SigningRequest known = requests.get(key);
        Issuer issuer = known == null ? null : issuers.get(known.signer());
        if (known == null || issuer == null || known.state() != SigningRequest.State.APPROVED) {
            return Requeue.NONE;
        }
        boolean[] unable = new boolean[1];
        ApiErrors.ignoreNotFound(() -> {
            ObjectNode request = context.client().get(SigningRequest.path(key.name()));
            if (SigningRequest.state(request.path("status")) != SigningRequest.State.APPROVED) {
                return;
            }
            try {
                answer(issuer, request);
                context.client().update(SigningRequest.path(key.name()).sub("status"), request);
            } catch (IOException | GeneralSecurityException e) {
                log.warn("Cannot sign CertificateSigningRequest {}: {}", key.name(), e.getMessage());
                unable[0] = true;
            }
        });
        return unable[0] ? Requeue.RETRY : Requeue.NONE;
    }

    /** Writes the issued certificate, or a Failed condition, to the request's status. */
    private void answer(Issuer issuer, ObjectNode object) throws IOException, GeneralSecurityException {
        JsonNode spec = object.path("spec");
        CertificateRequest request = CertificateRequest
                .parse(SigningRequest.decode(spec.path("request").asString("")));
        List<String> usages = new ArrayList<>();
        spec.path("usages").forEach(usage -> usages.add(usage.asString("")));
        String problem = issuer.signer.problem(request, new HashSet<>(usages));
        Instant now = context.clock().instant();
        ObjectNode status = object.withObject("status");
        if (!problem.isEmpty()) {
            status.withArray("conditions").addObject().put("type", "Failed").put("status", "True")
                    .put("reason", "SignerValidationFailure").put("message", problem)
                    .put("lastUpdateTime", Timestamps.format(now));
            return;
        }
        // Read for each request, so that a rotated CA takes effect immediately.
        CertificateSigner authority = read(issuer.authority);
        if (!now.isBefore(authority.expires())) {
            throw new GeneralSecurityException("the signer has expired: NotAfter=" + authority.expires());
        }
        Validity validity = Validity.of(now, spec.path("expirationSeconds").asLong(0), longest, authority.expires());
        String certificate = Pem.encode(authority.sign(request, usages, validity.start(), validity.end()));
        status.put("certificate", Base64.getEncoder().encodeToString(certificate.getBytes(US_ASCII)));
    }
}
