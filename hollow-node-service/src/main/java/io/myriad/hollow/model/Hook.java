package io.myriad.hollow.model;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.hollow.command.ContainerOutcome;
import io.myriad.hollow.command.ContainerOutcome.Handler;
import io.myriad.hollow.command.Ending;
import io.myriad.hollow.time.Millis;

/**
 * A postStart or preStop hook.
 *
 * @param exec whether it runs a command
 * @param sleepMillis how long it sleeps; 0 for other actions
 * @param invalid whether it names a port that the container lacks, or has the unsupported action {@code tcpSocket}
 */
public record Hook(Handler handler, boolean exec, long sleepMillis, boolean invalid) {
    /** Reads the hooks in a container's spec. */
    static List<Hook> allOf(JsonNode container) {
        JsonNode lifecycle = container.path("lifecycle");
        return Stream.concat(of(Handler.POST_START, lifecycle.path("postStart"), container),
                of(Handler.PRE_STOP, lifecycle.path("preStop"), container)).toList();
    }

    private static Stream<Hook> of(Handler handler, JsonNode hook, JsonNode container) {
        return hook.isObject()
                ? Stream.of(new Hook(handler, hook.has("exec"),
                        Millis.ofSeconds(hook.path("sleep").path("seconds").asLong(0)),
                        hook.has("tcpSocket") || Probe.port(hook.path("httpGet").path("port"),
                                container.path("ports")) == Probe.UNKNOWN_PORT))
                : Stream.empty();
    }

    /**
     * Returns how the hook ends, or null if it hangs or its command is still being interpreted. HTTP requests and
     * commands that cannot be interpreted succeed at once.
     *
     * @param ranMillis how long the container has been running when the hook starts
     */
    public Ending.@Nullable Exit run(@Nullable ContainerOutcome outcome, long ranMillis) {
        if (!exec) {
            return new Ending.Exit(sleepMillis, invalid ? 1 : 0, "");
        }
        Ending ending = outcome == null ? Ending.NEVER : outcome.exec(handler, ranMillis);
        return switch (ending) {
            case Ending.Exit exit -> exit;
            case Ending.Never never -> null;
            case Ending.StartError error -> new Ending.Exit(0, Ending.StartError.EXIT_CODE, "");
            default -> new Ending.Exit(0, 0, "");
        };
    }
}
