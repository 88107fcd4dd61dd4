package io.myriad.management;

/** What a line of a process' log looks like: {@code --logging-format}, which Kubernetes' components have in common. */
public enum LogFormat {
    /** For people. */
    TEXT,
    /** An object a line, with the fields of upstream's. */
    JSON;

    /** Takes effect for all of the process. */
    void apply() {
        if (this == JSON) {
            JsonLog.install();
        }
    }
}
