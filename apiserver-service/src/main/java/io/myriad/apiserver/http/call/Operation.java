package io.myriad.apiserver.http.call;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.google.common.base.Ascii;

/**
 * A kind of request, for reports of costs.
 *
 * @param resource the resource with its group and subresource, or the path of another request
 * @param selector the label and field selectors, with {@code *} for a name that differs from node to node
 */
public record Operation(String verb, String resource, String selector) {
    private static final int MAX_LENGTH = 200;
    private static final Pattern OWN_NAME = Pattern.compile("\\b(spec\\.nodeName|metadata\\.name)(==?)[^,]+");

    public static Operation of(RequestInfo info) {
        String resource = info.resource() + (info.group().isEmpty() ? "" : "." + info.group())
                + (info.subresource().isEmpty() ? "" : "/" + info.subresource());
        String selector = Stream
                .of(shortened(info.labelSelector()),
                        OWN_NAME.matcher(shortened(info.fieldSelector())).replaceAll("$1=*"))
                .filter(text -> !text.isEmpty()).collect(Collectors.joining(","));
        return new Operation(shortened(info.verb()), shortened(info.isResource() ? resource : info.path()), selector);
    }

    private static String shortened(String text) {
        return Ascii.truncate(text, MAX_LENGTH, "...");
    }
}
