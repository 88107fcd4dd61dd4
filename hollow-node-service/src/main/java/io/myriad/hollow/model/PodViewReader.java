package io.myriad.hollow.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.cache.Caches;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.codec.projection.FieldMask;
import io.myriad.api.codec.projection.SharedParts;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.value.Names;
import io.myriad.hollow.preflight.PodDns;
import io.myriad.model.simulation.Assumption;

/**
 * Reads a {@link PodView} from a Pod. Equal specs and names are interned, so that 100,000 pods of a few controllers use
 * little memory. Thread-safe.
 */
public final class PodViewReader {
    private static final Logger log = LoggerFactory.getLogger(PodViewReader.class);

    /** Limit on the total text size of the interned values. */
    private static final int SHARED_BYTES_MAX = 8 << 20;
    private static final ObjectType POD = Schema.builtin().type("io.k8s.api.core.v1.Pod");
    /** The fields that {@link PodSpecReader} and {@link PodCommands} read. */
    private static final FieldMask SPEC = new FieldMask(POD, List.of("metadata.namespace", "metadata.annotations",
            "spec.containers", "spec.initContainers", "spec.ephemeralContainers", "spec.volumes", "spec.restartPolicy",
            "spec.hostNetwork", "spec.activeDeadlineSeconds", "spec.resources", "spec.overhead",
            "spec.securityContext", "spec.os", "spec.priority", "spec.terminationGracePeriodSeconds",
            "spec.shareProcessNamespace", "spec.hostPID", "spec.nodeSelector", "spec.dnsPolicy", "spec.dnsConfig"),
            Map.of("spec.volumes.name", Names.TOKEN_VOLUME_PREFIX,
                    "spec.containers.volumeMounts.name", Names.TOKEN_VOLUME_PREFIX,
                    "spec.initContainers.volumeMounts.name", Names.TOKEN_VOLUME_PREFIX,
                    "spec.ephemeralContainers.volumeMounts.name", Names.TOKEN_VOLUME_PREFIX));

    /** The fields that {@link PodRequirements} reads. The node affinity differs between the pods of a DaemonSet. */
    private static final FieldMask REQUIREMENTS = new FieldMask(POD,
            List.of("spec.nodeSelector", "spec.affinity.nodeAffinity", "spec.tolerations", "spec.os",
                    "spec.securityContext.sysctls", "spec.hostNetwork", "spec.hostIPC"),
            Map.of());

    /** The values derived from a pod's spec and annotations. */
    private record ParsedSpec(PodSpec spec, @Nullable PodCommands commands, @Nullable ObjectNode ruleAnnotations,
            String problem) {}

    private final Cache<Object, Object> shared = Caches.withMaximumWeight(SHARED_BYTES_MAX,
            (key, value) -> value.toString().length());

    private final SharedParts<ParsedSpec> specs = new SharedParts<>(POD, SPEC, this::sharedSpec);
    private final SharedParts<PodRequirements> requirements = new SharedParts<>(POD, REQUIREMENTS,
            pod -> PodRequirements.of(pod.path("spec")));
    private final BehaviorRules rules;

    /** Creates a reader that applies the given behavior rules to new pods. */
    public PodViewReader(BehaviorRules rules) {
        this.rules = rules;
    }

    /**
     * Returns the view of a pod. If the spec cannot be decoded, the view has a {@linkplain PodView#problem problem}.
     */
    public PodView read(ObjectBytes object) {
        ObjectView pod = object.view(POD);
        ObjectView metadata = pod.at("metadata");
        ObjectView spec = pod.at("spec");
        ObjectView status = pod.at("status");
        long startedMillis = 0;
        boolean allRun = true;
        boolean uniform = status.at("initContainerStatuses").isEmpty()
                && status.at("ephemeralContainerStatuses").isEmpty();
        long firstStarted = -1;
        for (ObjectView container : status.at("containerStatuses")) {
            ObjectView state = container.at("state");
            long started = ReportedStatus.millis(state.at("running").at("startedAt"));
            startedMillis = Math.max(startedMillis, started);
            allRun &= started > 0;
            firstStarted = firstStarted < 0 ? started : firstStarted;
            uniform &= started == firstStarted && container.at("restartCount").integer() == 0 && (started > 0
                    ? container.at("ready").flag(false)
                    : !state.at("terminated").isPresent() && container.at("containerID").text().isEmpty());
        }
        Map<String, String> conditions = new HashMap<>();
        for (ObjectView condition : status.at("conditions")) {
            conditions.putIfAbsent(condition.at("type").text(), condition.at("status").text());
        }
        long acceptedMillis = ReportedStatus.millis(status.at("startTime"));
        String phase = share(status.at("phase").text());
        boolean resizing = conditions.containsKey(ReportedStatus.RESIZE_PENDING)
                || conditions.containsKey(ReportedStatus.RESIZE_IN_PROGRESS);
        ReportedStatus reported = (uniform && !resizing) || PodView.isTerminal(phase)
                ? ReportedStatus.UNIFORM
                : ReportedStatus.of(status, resizing);
        ParsedSpec parsed;
        PodRequirements required = null;
        try {
            parsed = parseSpec(object, pod, acceptedMillis == 0);
            if (acceptedMillis == 0 && startedMillis == 0) {
                required = requirements.of(object).with(metadata.at("labels").at(PodRequirements.OS_LABEL).text(),
                        status.at("extendedResourceClaimStatus").isPresent());
            }
        } catch (RuntimeException | Error e) {
            log.error("Failed to read pod {}/{}", metadata.at("namespace").text(), metadata.at("name").text(), e);
            parsed = new ParsedSpec(PodSpec.EMPTY, null, null, e.toString());
        }
        Behavior behavior = parsed.spec.behavior();
        return new PodView(metadata.at("uid").text(), share(metadata.at("namespace").text()),
                metadata.at("name").text(), metadata.at("generation").integer(), parsed.spec,
                tokenVolume(spec.at("volumes")),
                behavior.assumption() == Assumption.HEALTHY || behavior.assumption() == Assumption.PROGRAMS_HEALTHY
                        ? ""
                        : share(gateProblem(spec.at("readinessGates"), conditions)),

                metadata.at("deletionTimestamp").isPresent(), metadata.at("deletionGracePeriodSeconds").integer(),
                phase, status.at("podIP").text(), acceptedMillis, allRun ? startedMillis : 0, reported,
                "True".equals(conditions.get("PodScheduled")), "True".equals(conditions.get("Ready")), required,
                parsed.ruleAnnotations, behavior.isInterpreted() ? parsed.commands : null,
                behavior.isInterpreted() ? PodDns.checkHostName(metadata, spec) : null, parsed.problem);
    }

    /** @param isNew whether behavior rules apply to the pod */
    private ParsedSpec parseSpec(ObjectBytes object, ObjectView pod, boolean isNew) {
        ParsedSpec common = specs.of(object);
        if (!isNew || rules.isEmpty()) {
            return common;
        }
        JsonNode tree = pod.tree();
        ObjectNode ruled = rules.annotations(tree);
        if (ruled == null) {
            return common;
        }
        JsonNode own = tree.path("metadata").path("annotations");
        PodSpec spec = PodSpecReader.read(tree, own instanceof ObjectNode all ? all.deepCopy().setAll(ruled) : ruled);
        return new ParsedSpec(share(spec), common.commands, ruled, "");
    }

    private ParsedSpec sharedSpec(JsonNode pod) {
        return new ParsedSpec(share(PodSpecReader.read(pod, pod.path("metadata").path("annotations"))),
                PodCommands.of(pod), null, "");
    }

    /** Returns the random suffix of the token volume's name, or empty. */
    private static String tokenVolume(ObjectView volumes) {
        for (ObjectView volume : volumes) {
            String name = volume.at("name").text();
            if (name.startsWith(Names.TOKEN_VOLUME_PREFIX)) {
                return name.substring(Names.TOKEN_VOLUME_PREFIX.length());
            }
        }
        return "";
    }

    @SuppressWarnings("unchecked") // equal values have the same type
    private <T> T share(T value) {
        return (T) shared.get(value, first -> first);
    }

    private static String gateProblem(ObjectView gates, Map<String, String> conditions) {
        List<String> problems = new ArrayList<>(0);
        for (ObjectView gate : gates) {
            String type = gate.at("conditionType").text();
            String state = conditions.get(type);
            if (state == null) {
                problems.add("corresponding condition of pod readiness gate \"" + type + "\" does not exist.");
            } else if (!state.equals("True")) {
                problems.add("the status of pod readiness gate \"" + type + "\" is not \"True\", but " + state);
            }
        }
        return String.join(", ", problems);
    }
}
