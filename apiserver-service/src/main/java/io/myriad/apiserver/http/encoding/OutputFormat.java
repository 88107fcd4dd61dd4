package io.myriad.apiserver.http.encoding;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.output.MediaType;
import io.myriad.api.codec.output.Omission;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.StatusTree;

/**
 * The negotiated format of a response.
 *
 * @param encoding the encoding
 * @param view the object itself, its partial metadata, or a Table
 * @param viewVersion the {@code meta.k8s.io} version of the view
 * @param pretty whether JSON is indented
 * @param list whether PartialObjectMetadataList was requested
 * @param omission what the client does not read
 */
public record OutputFormat(Encoding encoding, View view, String viewVersion, boolean pretty, boolean list,
        Omission omission) {
    /** The supported response encodings. */
    public enum Encoding {
        JSON("application/json"), YAML("application/yaml"), PROTOBUF("application/vnd.kubernetes.protobuf");

        private final String mediaType;

        Encoding(String mediaType) {
            this.mediaType = mediaType;
        }

        public String mediaType() {
            return mediaType;
        }
    }

    /** The representation selected by the {@code as} parameter of the Accept header. */
    public enum View {
        /** The full object. */
        PLAIN,
        /** PartialObjectMetadata. */
        METADATA,
        /** A Table of printer columns. */
        TABLE
    }

    public static final OutputFormat JSON = new OutputFormat(Encoding.JSON, View.PLAIN, "v1", false);

    private static final Set<Encoding> ALL = EnumSet.allOf(Encoding.class);
    private static final Set<Encoding> TEXT = EnumSet.of(Encoding.JSON, Encoding.YAML);

    OutputFormat(Encoding encoding, View view, String viewVersion, boolean pretty) {
        this(encoding, view, viewVersion, pretty, false, Omission.NOTHING);
    }

    /**
     * Negotiates the format of a response.
     *
     * @param protobuf whether the kind supports protobuf
     * @param views whether partial metadata and Tables are supported
     * @throws StatusException 406 if no accepted media type is supported
     */
    public static OutputFormat negotiate(HttpCall call, boolean protobuf, boolean views) {
        Set<Encoding> encodings = protobuf ? ALL : TEXT;
        OutputFormat format = find(call, encodings, views);
        if (format != null) {
            return format;
        }
        // Upstream detects this in two places, whose errors differ only in their details.
        throw MediaType.parseAccept(call.header("Accept")).stream().anyMatch(
                clause -> encodings.stream().anyMatch(encoding -> clause.essence().equals(encoding.mediaType())))
                        ? new StatusException(Status.of(StatusReason.NOT_ACCEPTABLE, acceptedTypes(protobuf)))
                        : notAcceptable(protobuf);
    }

    /** Negotiates the format for a custom resource, which supports protobuf only for partial metadata. */
    public static OutputFormat negotiateCustom(HttpCall call) {
        if (call.header("Accept").isEmpty()) {
            return negotiate(call, false, true);
        }
        for (MediaType clause : MediaType.parseAccept(call.header("Accept"))) {
            for (Encoding encoding : ALL) {
                OutputFormat format = clause.essence().equals("application/*") || covers(clause, encoding)
                        ? accept(clause, encoding, true, pretty(call))
                        : null;
                if (format != null && (encoding != Encoding.PROTOBUF || format.view == View.METADATA)) {
                    return format;
                }
            }
        }
        throw new StatusException(Status.of(StatusReason.NOT_ACCEPTABLE, acceptedTypes(false)));
    }

    /**
     * @throws StatusException 406 if the metadata of one object was asked for and the result is a list, or the reverse
     */
    void requireFit(boolean isList) {
        if (view == View.METADATA && list != isList) {
            throw new StatusException(Status.of(StatusReason.NOT_ACCEPTABLE, isList
                    ? "you requested PartialObjectMetadata, but the requested object is a list"
                    : "you requested PartialObjectMetadataList, but the requested object is not a list"));
        }
    }

    private static boolean covers(MediaType clause, Encoding encoding) {
        return clause.essence().equals("*/*") || clause.essence().equals(encoding.mediaType());
    }

    /** Negotiates the format of an error response, falling back to JSON. */
    static OutputFormat ofError(HttpCall call) {
        return Objects.requireNonNullElse(find(call, ALL, false), JSON);
    }

    private static @Nullable OutputFormat find(HttpCall call, Set<Encoding> encodings, boolean views) {
        boolean pretty = pretty(call);
        String accept = call.header("Accept");
        if (accept.isEmpty()) {
            return new OutputFormat(Encoding.JSON, View.PLAIN, "v1", pretty);
        }
        for (MediaType clause : MediaType.parseAccept(accept)) {
            for (Encoding encoding : encodings) {
                if (covers(clause, encoding)) {
                    OutputFormat format = accept(clause, encoding, views, pretty);
                    if (format != null) {
                        return format;
                    }
                }
            }
        }
        return null;
    }

    private static @Nullable OutputFormat accept(MediaType clause, Encoding encoding, boolean views, boolean pretty) {
        String as = clause.parameters().get("as");
        String stream = clause.parameters().getOrDefault("stream", "");
        String serverVersion = clause.parameters().getOrDefault("sv", "v1");
        if (!stream.isEmpty() && !stream.equals("watch") || !serverVersion.equals("v1")) {
            return null;
        }
        boolean indented = pretty || "1".equals(clause.parameters().get("pretty"));
        if (as == null) {
            boolean converts = clause.parameters().containsKey("g") || clause.parameters().containsKey("v");
            return converts ? null : new OutputFormat(encoding, View.PLAIN, "v1", indented, false, Omission.of(clause));
        }
        String version = clause.parameters().getOrDefault("v", "");
        if (!views || !"meta.k8s.io".equals(clause.parameters().get("g"))
                || !version.equals("v1") && !version.equals("v1beta1")) {
            return null;
        }
        return switch (as) {
            case "Table" -> encoding == Encoding.PROTOBUF
                    ? null
                    : new OutputFormat(encoding, View.TABLE, version, indented);
            case "PartialObjectMetadata", "PartialObjectMetadataList" -> new OutputFormat(encoding, View.METADATA,
                    version, indented, as.endsWith("List"), Omission.of(clause));
            default -> null;
        };
    }

    /** Whether to indent JSON: if requested with {@code pretty}, or if the client is curl, wget or a browser. */
    private static boolean pretty(HttpCall call) {
        String requested = call.query().text("pretty");
        if (!requested.isEmpty()) {
            return List.of("1", "t", "T", "true", "TRUE", "True").contains(requested);
        }
        String agent = call.header("User-Agent");
        return agent.startsWith("curl") || agent.startsWith("Wget") || agent.startsWith("Mozilla/5.0");
    }

    public static StatusException notAcceptable(boolean protobuf) {
        return new StatusException(StatusTree.general(StatusReason.NOT_ACCEPTABLE, acceptedTypes(protobuf)));
    }

    private static String acceptedTypes(boolean protobuf) {
        StringBuilder accepted = new StringBuilder();
        for (Encoding encoding : protobuf ? ALL : TEXT) {
            accepted.append(accepted.isEmpty() ? "" : ", ").append(encoding.mediaType());
        }
        return "only the following media types are accepted: " + accepted;
    }
}
