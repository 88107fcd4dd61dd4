package io.myriad.control.kubeconfig;

import java.time.InstantSource;
import java.util.Map;
import java.util.function.LongSupplier;

/** The environment variables and clocks on which the meaning of a kubeconfig depends. */
public record Host(Map<String, String> environment, LongSupplier nanoTime, InstantSource clock) {
    public static Host system() {
        return new Host(System.getenv(), System::nanoTime, InstantSource.system());
    }

    /** Returns the value of an environment variable, or the empty string. */
    String variable(String name) {
        return environment.getOrDefault(name, "");
    }
}
