package io.myriad.apiserver.http.endpoint;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Resource;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.Warnings;
import io.myriad.apiserver.http.encoding.BodyReader;
import io.myriad.apiserver.http.encoding.OutputFormat;
import io.myriad.apiserver.http.encoding.ResultWriter;
import io.myriad.apiserver.registry.Result;
import io.myriad.apiserver.registry.WriteRequest;
import io.myriad.apiserver.review.Reviews;

/**
 * Serves SubjectAccessReview, SelfSubjectReview, TokenReview and their relatives. As in kube-apiserver since v1.37,
 * admission is skipped: a webhook or policy that rejected reviews would block every component that needs them,
 * including webhooks.
 */
public final class ReviewEndpoint implements VirtualEndpoint {
    private final Reviews reviews;
    private final ResultWriter results;

    public ReviewEndpoint(Reviews reviews, ResultWriter results) {
        this.reviews = reviews;
        this.results = results;
    }

    @Override
    public void serve(HttpCall call, RequestInfo info, User user, Resource resource) {
        OutputFormat format = OutputFormat.negotiate(call, true, false);
        Warnings warnings = call.warnings();
        WriteRequest request = WriteParameters.parse(call, info, user, "CreateOptions", false, warnings);
        ObjectNode review = BodyReader.read(call, resource.kind(), resource.type(), request);
        reviews.answer(resource.name().resource(), review, user, info.namespace());
        results.write(call, new Result.Tree(201, resource.kind(), resource.type(), review, null), format);
    }
}
