package io.myriad.hollow.core;

import java.util.Locale;

/** The events that a node's kubelet records about its pods, in a kubelet's words. */
record PodEvents(NodeApi api, String node) {
    private static final String CONTAINERS = "containers";

    /** Of the pod as a whole. */
    void normal(PodView pod, String reason, String message) {
        api.podEvent(node, pod, "", EventType.NORMAL, reason, message);
    }

    /** Of the pod as a whole. */
    void warning(PodView pod, String reason, String message) {
        api.podEvent(node, pod, "", EventType.WARNING, reason, message);
    }

    private void event(PodView pod, String list, Container container, EventType type, String reason, String message) {
        api.podEvent(node, pod, "spec." + list + "{" + container.name() + "}", type, reason, message);
    }

    /** A container of one of the spec's lists has started. */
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

    /** A probe has failed. */
    void unhealthy(PodView pod, Probe probe, String address) {
        for (Container one : pod.spec().behaving()) {
            event(pod, CONTAINERS, one, EventType.WARNING, "Unhealthy", probe.failure(address));
        }
    }

    /** Containers are killed because a probe has failed too often. */
    void killed(PodView pod, Probe probe, boolean restart) {
        for (Container one : pod.spec().behaving()) {
            event(pod, CONTAINERS, one, EventType.NORMAL, "Killing", "Container " + one.name() + " failed "
                    + probe.kind().text.toLowerCase(Locale.ROOT) + " probe" + (restart ? ", will be restarted" : ""));
        }
    }

    /** The containers could not be made. */
    void failed(PodView pod, String problem) {
        for (Container one : pod.spec().containers()) {
            event(pod, CONTAINERS, one, EventType.WARNING, "Failed", "Error: " + problem);
        }
    }

    /** The process of one container could not be started. */
    void startFailed(PodView pod, String container, String problem) {
        api.podEvent(node, pod, "spec.containers{" + container + "}", EventType.WARNING, "Failed",
                "Error: failed to start container: " + problem);
    }

    /** An image has a name that no image can have. */
    void imageRefused(PodView pod, String list, Container container) {
        event(pod, list, container, EventType.WARNING, "InspectFailed", ImageName.problem(container.image()));
        event(pod, list, container, EventType.WARNING, "Failed", "Error: InvalidImageName");
    }

    void pullFailed(PodView pod) {
        for (Container one : pod.spec().behaving()) {
            event(pod, CONTAINERS, one, EventType.NORMAL, "Pulling", "Pulling image \"" + one.image() + '"');
            event(pod, CONTAINERS, one, EventType.WARNING, "Failed",
                    "Failed to pull image \"" + one.image() + "\": " + pullError(one));
        }
        failed(pod, "ErrImagePull");
    }

    void pullPaused(PodView pod) {
        for (Container one : pod.spec().behaving()) {
            event(pod, CONTAINERS, one, EventType.NORMAL, "BackOff", "Back-off pulling image \"" + one.image() + '"');
        }
        failed(pod, "ImagePullBackOff");
    }

    void restartPaused(PodView pod, String list, Container container, String podName) {
        event(pod, list, container, EventType.WARNING, "BackOff",
                "Back-off restarting failed container " + container.name() + " in pod " + podName);
    }

    /** What a container runtime says of an image that no registry has. */
    static String pullError(Container container) {
        String image = container.image();
        return "rpc error: code = NotFound desc = failed to pull and unpack image \"" + image
                + "\": failed to resolve reference \"" + image + "\": " + image + ": not found";
    }
}
