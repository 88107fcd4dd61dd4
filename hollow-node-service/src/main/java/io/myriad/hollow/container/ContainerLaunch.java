package io.myriad.hollow.container;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.command.ContainerOutcome;
import io.myriad.hollow.command.Ending;
import io.myriad.hollow.model.Behavior;
import io.myriad.hollow.model.BehaviorReader;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.ContainerState;
import io.myriad.hollow.preflight.Refusal;

/** The kubelet's steps up to the start of a container, with their events: getting the image and creating it. */
record ContainerLaunch(Container container, SyncPass sync) {
    /** The waiting reason right after a failed pull. */
    static final String PULL_ERROR = "ErrImagePull";
    /** The waiting reason while the node lacks an image that it may not pull. */
    static final String NEVER_PULL = "ErrImageNeverPull";
    /** The waiting reason until the next pull. */
    static final String PULL_BACK_OFF = "ImagePullBackOff";

    /**
     * Returns why the image is not available, or null if it is. A problem that the container's current state already
     * shows is not reported again.
     *
     * @param hasRun whether the container has run before
     */
    ContainerState.@Nullable Waiting getImage(ContainerState current, boolean hasRun) {
        String invalid = container.launch().imageProblem();
        if (!invalid.isEmpty()) {
            return refuse(current, "InspectFailed", new ContainerState.Waiting("InvalidImageName", invalid));
        }
        boolean fails = sync.spec().behavior().of(container).fault() == Behavior.Fault.IMAGE_PULL;
        if (container.launch().neverPulls() && (fails || !(hasRun || sync.nodeHasImage(container.image())))) {
            return refuse(current, NEVER_PULL, new ContainerState.Waiting(NEVER_PULL,
                    "Container image " + image() + " is not present with pull policy of Never" + (fails
                            ? ""
                            : "; to simulate that it is, set the annotation " + BehaviorReader.PREFIX
                                    + "images-loaded=true")));
        }
        if (!fails) {
            return null;
        }
        String error = "rpc error: code = NotFound desc = failed to pull and unpack image " + image()
                + ": failed to resolve reference " + image() + ": " + container.image() + ": not found";
        if (current instanceof ContainerState.Waiting waiting && waiting.reason().equals(PULL_ERROR)) {
            sync.normal(container, "BackOff", "Back-off pulling image " + image());
            fail(PULL_BACK_OFF);
            return new ContainerState.Waiting(PULL_BACK_OFF,
                    "Back-off pulling image " + image() + ": " + PULL_ERROR + ": " + error);
        }
        sync.normal(container, "Pulling", "Pulling image " + image());
        sync.warning(container, "Failed", "Failed to pull image " + image() + ": " + error);
        fail(PULL_ERROR);
        return new ContainerState.Waiting(PULL_ERROR, error);
    }

    private ContainerState.Waiting refuse(ContainerState current, String eventReason, ContainerState.Waiting problem) {
        if (!problem.equals(current)) {
            sync.warning(container, eventReason, problem.message());
            fail(problem.reason());
        }
        return problem;
    }

    /**
     * Returns why the container's configuration is unusable, or null if it is not.
     *
     * @param unresolved the problem with its variables, devices or mounts, or empty
     */
    ContainerState.@Nullable Waiting configure(ContainerState current, String unresolved) {
        String message = unresolved.isEmpty() && !container.launch().rootProblem().isEmpty()
                ? container.launch().rootProblem() + " (pod: \"" + sync.pod().fullName() + "\", container: "
                        + container.name() + ")"
                : unresolved;
        if (message.isEmpty()) {
            return null;
        }
        ContainerState.Waiting problem = new ContainerState.Waiting("CreateContainerConfigError", message);
        if (!problem.equals(current)) {
            reportImage();
            fail(message);
        }
        return problem;
    }

    /**
     * Records the creation and the start.
     *
     * @param outcome what its command does, if that is known already
     */
    void start(@Nullable ContainerOutcome outcome) {
        reportImage();
        sync.normal(container, "Created", "Container created");
        if (outcome == null || !(outcome.ending() instanceof Ending.StartError error)
                || error.refusal().stage() == Refusal.Stage.KERNEL
                || sync.spec().behavior().of(container).setsRunTime()) {
            sync.normal(container, "Started", "Container started");
        }
    }

    /** Records the runtime's refusal, and returns the exit with its message. Events have the name in place of the ID. */
    ContainerExit failToStart(Refusal refusal, ContainerExit exit) {
        fail(refusal.message(sync.pod().uid(), container.name()));
        return new ContainerExit(exit.at(), exit.code(), exit.reason(), sync.message(refusal, container.name()));
    }

    /** Records an error that keeps the container from starting. */
    private void fail(String error) {
        sync.warning(container, "Failed", "Error: " + error);
    }

    private void reportImage() {
        sync.normal(container, "Pulled",
                "Container image " + image() + " already present on machine and can be accessed by the pod");
    }

    private String image() {
        return '"' + container.image() + '"';
    }
}
