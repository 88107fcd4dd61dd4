package io.myriad.bench.matrix;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.bench.Fields;
import io.myriad.bench.Waiting;
import io.myriad.bench.WebhookServer;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.DeleteOptions;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The mutating webhook and the ValidatingAdmissionPolicy of a cell. Each rejects objects with a marker label. */
final class AdmissionRules implements AutoCloseable {

    private static final String GROUP = "admissionregistration.k8s.io";
    private static final String REJECTED_BY = "bench.myriad.io/rejected-by";
    private static final Duration EFFECT_LIMIT = Duration.ofSeconds(30);
    private static final String INJECTION = Base64.getEncoder().encodeToString("""
            [{"op": "add", "path": "/metadata/labels/injected", "value": "true"}]""".getBytes(UTF_8));

    private final ApiClient admin;
    private final Copies copies;
    private final List<ApiPath> registered = new ArrayList<>();
    private final List<Cell.Option> active = new ArrayList<>();

    AdmissionRules(ApiClient admin, Copies copies) {
        this.admin = admin;
        this.copies = copies;
    }

    /** Answers the webhook's reviews. It adds a label to each object that it allows. */
    static void review(JsonNode request, ObjectNode response) {
        JsonNode labels = request.at("/object/metadata/labels");
        boolean allowed = !labels.path(REJECTED_BY).asString("").equals(Fields.key(Cell.Option.WEBHOOK));
        response.put("allowed", allowed);
        if (allowed && labels.isObject()) {
            response.put("patchType", "JSONPatch").put("patch", INJECTION);
        }
    }

    /** Registers the rules that a cell has, and waits until they are in effect. */
    void register(Cell cell, WebhookServer webhook) throws InterruptedException {
        GroupVersionResource resource = copies.sample().resource();
        String rule = """
                {"apiGroups": ["%s"], "apiVersions": ["*"], "resources": ["%s", "%<s/status"], "operations": ["*"]}"""
                .formatted(resource.group(), resource.resource());
        if (cell.has(Cell.Option.WEBHOOK)) {
            create("MutatingWebhookConfiguration", "mutatingwebhookconfigurations",
                    """
                            {"webhooks": [{"name": "matrix.bench.myriad.io", "admissionReviewVersions": ["v1"], "sideEffects": "None",
                              "clientConfig": %s, "rules": [%s]}]}"""
                            .formatted(webhook.clientConfig(), rule));
            active.add(Cell.Option.WEBHOOK);
        }
        if (cell.has(Cell.Option.POLICY)) {
            create("ValidatingAdmissionPolicy", "validatingadmissionpolicies",
                    """
                            {"spec": {"matchConstraints": {"resourceRules": [%s]},
                              "variables": [{"name": "labels", "expression": "(object == null ? oldObject : object).metadata.labels"}],
                              "validations": [
                                {"expression": "variables.labels[?'%s'].orValue('') != 'policy'"},
                                {"expression": "variables.labels.all(key, !key.startsWith('internal.') && size(variables.labels[key]) < 64)"},
                                {"expression": "variables.labels['group'].matches('^[0-9]+$')"},
                                {"expression": "!request.userInfo.groups.exists(group, group == 'contractors')"}]}}"""
                            .formatted(rule, REJECTED_BY));
            create("ValidatingAdmissionPolicyBinding", "validatingadmissionpolicybindings", """
                    {"spec": {"policyName": "%s", "validationActions": ["Deny"]}}"""
                    .formatted(copies.workspace().name()));
            active.add(Cell.Option.POLICY);
        }
        awaitEffect(true);
    }

    private void create(String kind, String resource, String fields) {
        ApiPath path = ApiPath.of(new GroupVersionResource(GROUP, "v1", resource));
        admin.create(path, copies.workspace().owned(GROUP + "/v1", kind)
                .setAll(JsonMapper.shared().readTree(fields).asObject()));
        registered.add(path.named(copies.workspace().name()));
    }

    private void awaitEffect(boolean rejecting) throws InterruptedException {
        for (Cell.Option rule : active) {
            if (!Waiting.until(EFFECT_LIMIT, () -> rejects(rule) == rejecting)) {
                throw new UserError("the " + Fields.key(rule) + (rejecting ? " has no effect" : " is still in effect"));
            }
        }
    }

    private boolean rejects(Cell.Option rule) {
        ObjectNode probe = copies.manifest(Integer.MAX_VALUE, 1, 0);
        probe.withObject("/metadata/labels").put(REJECTED_BY, Fields.key(rule));
        try {
            admin.send(Copies.write("POST", copies.collection(), ApiRequest.JSON, probe).withQuery("dryRun=All"));
            return false;
        } catch (StatusException e) {
            if (!String.valueOf(e.getMessage()).contains("denied")) {
                throw e;
            }
            return true;
        }
    }

    @Override
    public void close() throws InterruptedException {
        registered.forEach(path -> admin.delete(path, DeleteOptions.DEFAULT));
        awaitEffect(false);
    }
}
