package io.myriad.hollow.core;

import java.util.Locale;

/** Records a node's pod events with the kubelet's reasons and messages. */
record PodEvents(PodApi api, String node) {
    private static final String CONTAINERS = "containers";

    /** Records a Normal event about the whole pod. */
    void normal(PodView pod, String reason, String message) {
        api.podEvent(node, pod, "", EventType.NORMAL, reason, message);
    }

    /** Records a Warning event about the whole pod. */
    void warning(PodView pod, String reason, String message) {
        api.podEvent(node, pod, "", EventType.WARNING, reason, message);
    }

    private void event(PodView pod, String list, Container container, EventType type, String reason, String message) {
        api.podEvent(node, pod, "spec." + list + "{" + container.name() + "}", type, reason, message);
    }

    /**
     * Records the start of a container. {@code list} is the spec field that holds it, such as {@code initContainers}.
     */
    void started(PodView pod, String list, Container container) {
        event(pod, list, container, EventType.NORMAL, "Pulled", "Container image \"" + container.image()
                + "\" already present on machine and can be accessed by the pod");
        event(pod, list, container, EventType.NORMAL, "Created", "Container created");
        event(pod, list, container, EventType.NORMAL, "Started", "Container started");
    }

    void stopping(PodView pod) {
        for (Container one : pod.spec().containers()) {
            event(pod, CONTAINERS, one, EventType.NORMAL, "Killing", "Stopping container " + one.name());
        }
    }

    void changed(PodView pod) {
        for (Container one : pod.spec().containers()) {
            event(pod, CONTAINERS, one, EventType.NORMAL, "Killing",
                    "Container " + one.name() + " definition changed, will be restarted");
        }
    }

    /** Records a probe failure. */
    void unhealthy(PodView pod, Probe probe, String address) {
        for (Container one : pod.spec().affectedContainers()) {
            event(pod, CONTAINERS, one, EventType.WARNING, "Unhealthy", probe.failure(address));
        }
    }

    /** Records that containers are killed because a probe reached its failure threshold. */
    void killed(PodView pod, Probe probe, boolean restart) {
        for (Container one : pod.spec().affectedContainers()) {
            event(pod, CONTAINERS, one, EventType.NORMAL, "Killing", "Container " + one.name() + " failed "
                    + probe.kind().text.toLowerCase(Locale.ROOT) + " probe" + (restart ? ", will be restarted" : ""));
        }
    }

    /** Records that the containers could not be created. */
    void failed(PodView pod, String problem) {
        for (Container one : pod.spec().containers()) {
            event(pod, CONTAINERS, one, EventType.WARNING, "Failed", "Error: " + problem);
        }
    }

    /** Records that a container's process could not be started. */
    void startFailed(PodView pod, String container, String problem) {
        api.podEvent(node, pod, "spec.containers{" + container + "}", EventType.WARNING, "Failed",
                "Error: failed to start container: " + problem);
    }

    /** Records an invalid image name. */
    void invalidImageName(PodView pod, String list, Container container) {
        event(pod, list, container, EventType.WARNING, "InspectFailed", ImageName.problem(container.image()));
        event(pod, list, container, EventType.WARNING, "Failed", "Error: InvalidImageName");
    }

    void pullFailed(PodView pod) {
        for (Container one : pod.spec().affectedContainers()) {
            event(pod, CONTAINERS, one, EventType.NORMAL, "Pulling", "Pulling image \"" + one.image() + '"');
            event(pod, CONTAINERS, one, EventType.WARNING, "Failed",
                    "Failed to pull image \"" + one.image() + "\": " + pullError(one));
        }
        failed(pod, "ErrImagePull");
    }

    void pullPaused(PodView pod) {
        for (Container one : pod.spec().affectedContainers()) {
            event(pod, CONTAINERS, one, EventType.NORMAL, "BackOff", "Back-off pulling image \"" + one.image() + '"');
        }
        failed(pod, "ImagePullBackOff");
    }

    void restartPaused(PodView pod, String list, Container container, String podName) {
        event(pod, list, container, EventType.WARNING, "BackOff",
                "Back-off restarting failed container " + container.name() + " in pod " + podName);
    }

    /** Returns the container runtime's error for an image that is not found. */
    static String pullError(Container container) {
        String image = container.image();
        return "rpc error: code = NotFound desc = failed to pull and unpack image \"" + image
                + "\": failed to resolve reference \"" + image + "\": " + image + ": not found";
    }
}
