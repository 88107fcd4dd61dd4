package io.myriad.dashboard.feed;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

import io.myriad.analysis.Views;
import io.myriad.api.codec.ObjectView;

/**
 * A container in a pod's panel. Its command and variables are left out, since they may contain credentials.
 *
 * @param state a word such as {@code Running} or {@code CrashLoopBackOff}
 * @param exit how it has ended, if it is terminated
 * @param lastExit how its previous run has ended
 * @param memoryLimit a quantity, or empty
 */
record Container(String name, String image, boolean init, boolean ready, long restarts, String state, String message,
        @Nullable Exit exit, @Nullable Exit lastExit, String memoryLimit) {
    /** The end of a run; its time is in milliseconds since the epoch, or 0 if it is unknown. */
    record Exit(String reason, long exitCode, String message, long time) {}

    static List<Container> allOf(ObjectView pod) {
        List<Container> all = new ArrayList<>();
        ObjectView status = pod.at("status");
        pod.at("spec").at("initContainers").forEach(one -> all.add(of(one, status.at("initContainerStatuses"), true)));
        pod.at("spec").at("containers").forEach(one -> all.add(of(one, status.at("containerStatuses"), false)));
        return all;
    }

    private static Container of(ObjectView spec, ObjectView statuses, boolean init) {
        ObjectView status = Views.named(statuses, spec.at("name").text());
        String kind = Stream.of("running", "terminated").filter(one -> status.at("state").at(one).isPresent())
                .findFirst().orElse("waiting");
        ObjectView state = status.at("state").at(kind);
        String reason = state.at("reason").text();
        return new Container(spec.at("name").text(), spec.at("image").text(), init, status.at("ready").flag(false),
                status.at("restartCount").integer(), reason.isEmpty() ? StringUtils.capitalize(kind) : reason,
                state.at("message").text(), exitOf(status.at("state")), exitOf(status.at("lastState")),
                spec.at("resources").at("limits").at("memory").text());
    }

    private static @Nullable Exit exitOf(ObjectView state) {
        ObjectView exit = state.at("terminated");
        return exit.isPresent()
                ? new Exit(exit.at("reason").text(), exit.at("exitCode").integer(), exit.at("message").text(),
                        Views.millis(exit.at("finishedAt")))
                : null;
    }
}
