package io.myriad.hollow.model;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

/** The fields of a behavior rule that hold glob patterns, each with the pod values that it is matched against. */
enum RuleField {
    NAMESPACES("namespaces", "[a-z0-9*]([-a-z0-9*]{0,126}[a-z0-9*])?",
            "names of namespaces have lower case letters, digits and hyphens") {
        @Override
        Stream<String> texts(JsonNode pod) {
            return Stream.of(pod.path("metadata").path("namespace").asString(""));
        }
    },
    IMAGES("images", "([-\\w.:*]+/)?[a-z0-9*][-a-z0-9_./]*+([:@*][-\\w.:@*+/]*+|(?<=\\*)[-\\w.:@*+/]*+)?(?<![:@/])",
            "it is not the name of an image") {
        @Override
        Stream<String> texts(JsonNode pod) {
            return pod.path("spec").path("containers").valueStream()
                    .flatMap(container -> ImageName.equivalentNames(container.path("image").asString("")));
        }

        @Override
        Glob glob(String pattern) {
            String shorter = ImageName.withoutDefaultRegistry(pattern);
            return Glob.of(shorter.startsWith("*") ? pattern : shorter); // the shortened pattern would match other registries too
        }
    },
    OWNER_KINDS("ownerKinds", "[A-Za-z*][-A-Za-z0-9*]*", "a kind is written without its API group, such as Job") {
        @Override
        Stream<String> texts(JsonNode pod) {
            JsonNode metadata = pod.path("metadata");
            return metadata.path("ownerReferences").valueStream().flatMap(owner -> kinds(owner, metadata))
                    .flatMap(kind -> Stream.of(kind, kind + "s", SHORT_NAMES.getOrDefault(kind, kind)));
        }

        @Override
        Glob glob(String pattern) {
            return Glob.of(pattern.toLowerCase(Locale.ROOT));
        }
    };

    private static final Map<String, String> SHORT_NAMES = Map.of("deployment", "deploy", "replicaset", "rs",
            "statefulset", "sts", "daemonset", "ds", "cronjob", "cj", "replicationcontroller", "rc");
    /** A CronJob suffixes the names of its Jobs with their scheduled time in minutes. */
    private static final Pattern SCHEDULED_JOB = Pattern.compile("-[0-9]{8}$");
    /** Longer than any valid name. */
    private static final int PATTERN_LENGTH_MAX = 1_024;

    /** The field name in a rule. */
    final String field;
    private final Pattern possible;
    private final String expectation;

    RuleField(String field, String possible, String expectation) {
        this.field = field;
        this.possible = Pattern.compile(possible);
        this.expectation = expectation;
    }

    /** Returns the pod's values for this field. The pod is selected if a pattern matches any of them. */
    abstract Stream<String> texts(JsonNode pod);

    Glob glob(String pattern) {
        return Glob.of(pattern);
    }

    /** Returns why a pattern can never match a pod, or empty if it can. */
    String problem(String pattern) {
        return pattern.length() <= PATTERN_LENGTH_MAX && possible.matcher(pattern).matches()
                ? ""
                : expectation + ", and * is the only wildcard";
    }

    /**
     * Returns an owner's kind in lower case, plus the kind of the owner's owner where the pod's metadata implies it.
     */
    private static Stream<String> kinds(JsonNode owner, JsonNode metadata) {
        String kind = owner.path("kind").asString("").toLowerCase(Locale.ROOT);
        if (kind.equals("replicaset") && metadata.path("labels").has("pod-template-hash")) {
            return Stream.of(kind, "deployment");
        }
        return kind.equals("job") && SCHEDULED_JOB.matcher(owner.path("name").asString("")).find()
                ? Stream.of(kind, "cronjob")
                : Stream.of(kind);
    }
}
