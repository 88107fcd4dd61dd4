package io.myriad.api.zpages;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.output.MediaType;
import io.myriad.api.codec.output.PrettyJson;
import io.myriad.api.codec.output.YamlText;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;

/**
 * The pages {@code /statusz} and {@code /flagz} of a component: plain text, or a structured document for clients that
 * accept its kind, as in {@code application/json;as=Statusz;v=v1beta1;g=config.k8s.io}.
 */
public final class DebugPages {
    public static final List<String> PATHS = List.of("/flagz", "/statusz");

    private static final String GROUP = "config.k8s.io";
    private static final Set<String> VERSIONS = Set.of("v1beta1", "v1alpha1");
    private static final String DEPRECATED = "v1alpha1";
    /** The separator in plain text. Upstream picks a random one for each response, to discourage parsing. */
    private static final String DELIMITER = ": ";
    private static final String HEAD = """

            %s %s
            Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for debugging purposes only.
            """;
    private static final DateTimeFormatter STARTED = DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss zzz yyyy",
            Locale.ROOT);
    /** The paths of discovery and OpenAPI, which {@code /statusz} does not list. */
    private static final Set<String> FOR_CLIENTS = Set.of("/", "/api", "/apis", "/openid", "/openapi", "/.well-known");

    private enum Form {
        JSON("application/json"), YAML("application/yaml"), TEXT("text/plain");

        private final String mediaType;

        Form(String mediaType) {
            this.mediaType = mediaType;
        }

        private boolean isAccepted(MediaType clause) {
            String type = mediaType.substring(0, mediaType.indexOf('/'));
            return clause.essence().equals("*/*") || clause.essence().equals(type + "/*")
                    || clause.essence().equals(mediaType);
        }
    }

    /**
     * A response.
     *
     * @param type its media type
     * @param warning the {@code Warning} header, or empty
     */
    public record Page(String type, String text, String warning) {}

    private final String component;
    private final Features features;
    private final List<String> enabledPaths;
    private final Instant started;
    private final InstantSource clock;
    private final Supplier<Map<String, String>> flags;
    private final Supplier<? extends Collection<String>> paths;

    /**
     * @param component its name, such as {@code kube-scheduler}
     * @param started when the process was started
     * @param flags the values of all flags by name
     * @param paths the paths that are served
     */
    DebugPages(String component, Features features, Instant started, InstantSource clock,
            Supplier<Map<String, String>> flags,
            Supplier<? extends Collection<String>> paths) {
        this.component = component;
        this.features = features;
        this.enabledPaths = PATHS.stream().filter(
                path -> features.isEnabled(path.equals("/flagz") ? Feature.COMPONENT_FLAGZ : Feature.COMPONENT_STATUSZ))
                .toList();
        this.started = started;
        this.clock = clock;
        this.flags = flags;
        this.paths = paths;
    }

    /** Returns the pages for this process. */
    public static DebugPages ofProcess(String component, Features features, Supplier<Map<String, String>> flags,
            Supplier<? extends Collection<String>> paths) {
        return new DebugPages(component, features,
                Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime()),
                InstantSource.system(), flags, paths);
    }

    /**
     * Returns the page at one of {@link #PATHS}.
     *
     * @param accept the {@code Accept} header, or empty
     * @throws StatusException 406 if no accepted media type is supported
     */
    public Page find(String path, String accept) {
        boolean status = path.equals("/statusz");
        if (accept.isBlank()) {
            return text(status);
        }
        String kind = status ? "Statusz" : "Flagz";
        for (MediaType clause : MediaType.parseAccept(accept)) {
            for (Form form : Form.values()) {
                if (form.isAccepted(clause) && form == Form.TEXT == isPlain(clause)
                        && (form == Form.TEXT || isKind(clause, kind))) {
                    return form == Form.TEXT
                            ? text(status)
                            : document(form, kind, clause.parameters().getOrDefault("v", ""));
                }
            }
        }
        throw new StatusException(Status.of(StatusReason.NOT_ACCEPTABLE, "only the following media types are accepted: "
                + String.join(", ", List.of(Form.JSON.mediaType, Form.YAML.mediaType, Form.TEXT.mediaType))));
    }

    /** Returns those of {@link #PATHS} whose feature gates are enabled. */
    public List<String> enabledPaths() {
        return enabledPaths;
    }

    private static boolean isPlain(MediaType clause) {
        return Set.of("as", "g", "v").stream().noneMatch(clause.parameters()::containsKey);
    }

    private static boolean isKind(MediaType clause, String kind) {
        return kind.equals(clause.parameters().get("as")) && GROUP.equals(clause.parameters().get("g"))
                && VERSIONS.contains(clause.parameters().getOrDefault("v", ""));
    }

    private Page text(boolean status) {
        StringBuilder text = new StringBuilder(HEAD.formatted(component, status ? "statusz" : "flagz"));
        if (status) {
            line(text.append('\n'), "Started", STARTED.format(started.atZone(ZoneId.systemDefault())));
            long up = upSeconds();
            line(text, "Up", "%d hr %02d min %02d sec".formatted(up / 3600, up / 60 % 60, up % 60));
            line(text, "Go version", language());
            line(text, "Binary version", binaryVersion());
            line(text, "Emulation version", emulationVersion());
            line(text, "Paths", String.join(" ", folders()));
        } else {
            flags.get().forEach((name, value) -> line(text, name, value));
        }
        return new Page(Form.TEXT.mediaType + "; charset=utf-8", text.toString(), "");
    }

    private static void line(StringBuilder text, String name, String value) {
        text.append(name).append(DELIMITER).append(value).append('\n');
    }

    private Page document(Form form, String kind, String version) {
        ObjectNode document = JsonNodes.FACTORY.objectNode().put("kind", kind).put("apiVersion",
                GROUP + "/" + version);
        document.putObject("metadata").put("name", component);
        if (kind.equals("Statusz")) {
            document.put("startTime", Timestamps.format(started)).put("uptimeSeconds", upSeconds())
                    .put("goVersion", language()).put("binaryVersion", binaryVersion())
                    .put("emulationVersion", emulationVersion());
            folders().forEach(document.putArray("paths")::add);
        } else {
            flags.get().forEach(document.putObject("flags")::put);
        }
        byte[] text = form == Form.YAML ? YamlText.write(document) : PrettyJson.indent(JsonWriter.write(document));
        return new Page(form.mediaType + ";g=" + GROUP + ";v=" + version + ";as=" + kind,
                new String(text, StandardCharsets.UTF_8), version.equals(DEPRECATED)
                        ? "299 - \"This version of the " + kind.toLowerCase(Locale.ROOT)
                                + " endpoint is deprecated. Please use a newer version.\""
                        : "");
    }

    private long upSeconds() {
        return Math.max(0, Duration.between(started, clock.instant()).toSeconds());
    }

    /** Returns the value of {@code goVersion}, which here is the Java version. */
    private static String language() {
        return "java" + Runtime.version().feature();
    }

    private String binaryVersion() {
        return features.version().gitVersion().substring(1);
    }

    private String emulationVersion() {
        return features.version().toString();
    }

    private Set<String> folders() {
        Set<String> folders = new TreeSet<>();
        for (String path : paths.get()) {
            int end = path.indexOf('/', 1);
            folders.add(end < 0 ? path : path.substring(0, end));
        }
        folders.removeAll(FOR_CLIENTS);
        return folders;
    }
}
