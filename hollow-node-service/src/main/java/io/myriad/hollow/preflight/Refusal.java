package io.myriad.hollow.preflight;

import tools.jackson.databind.node.StringNode;

/**
 * Why a process is not started.
 *
 * @param template the message, with markers for what differs between the replicas of a pod
 */
public record Refusal(Stage stage, String template) {
    /** The markers are Unicode noncharacters. */
    private static final String POD_UID = "\uFDD2";
    static final String CONTAINER_ID = "\uFDD3";
    static final String POD_DIRECTORY = "/var/lib/kubelet/pods/" + POD_UID;
    static final String RUNC = "failed to create containerd task: failed to create shim task: "
            + "OCI runtime create failed: runc create failed: ";
    static final String NO_PROCESS = "unable to start container process: ";
    static final String IN_INIT = RUNC + NO_PROCESS + "error during container init: ";
    /** Messages repeat parts of the spec, and must not inflate the pod's status. */
    private static final int LENGTH_MAX = 4 << 10;

    /** The step that fails. */
    public enum Stage {
        /** The kubelet cannot generate the container's configuration, and keeps trying. */
        CONFIGURATION,
        /** The runtime cannot create the process. */
        RUNTIME,
        /** The process starts, but the kernel does not execute its program. The message is its only output. */
        KERNEL
    }

    public Refusal {
        template = template.substring(0, Math.min(template.length(), LENGTH_MAX));
    }

    static Refusal ofConfiguration(String problem) {
        return new Refusal(Stage.CONFIGURATION, problem);
    }

    /** Returns the refusal for an error while runc sets up the container. */
    static Refusal ofSetup(String problem) {
        return new Refusal(Stage.RUNTIME, IN_INIT + problem);
    }

    /** Returns the message for one container or sandbox. */
    public String message(String podUid, String containerId) {
        return template.replace(POD_UID, podUid).replace(CONTAINER_ID, containerId);
    }

    /** Quotes a text as JSON, which differs from Go's {@code %q} only in rare control characters. */
    static String quote(String text) {
        return StringNode.valueOf(text).toString();
    }
}
