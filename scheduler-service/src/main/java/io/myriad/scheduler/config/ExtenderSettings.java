package io.myriad.scheduler.config;

import java.net.URI;
import java.time.Duration;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The configuration of a scheduler extender, an external service that is called over HTTP.
 *
 * @param url the URL prefix, to which the verbs are appended
 * @param filter the filter verb, or empty
 * @param prioritize the prioritize verb, or empty
 * @param weight the multiplier for its scores
 * @param preempt the preempt verb, or empty
 * @param bind the bind verb, or empty
 * @param timeout the timeout of a call
 * @param knowsNodes {@code nodeCacheCapable}: whether it is sent node names instead of Node objects
 * @param resources its managed resources; it is called only for pods that request one, or for all pods if empty
 * @param ignorable whether scheduling continues when it fails
 */
public record ExtenderSettings(URI url, String filter, String prioritize, long weight, String preempt, String bind,
        Duration timeout, boolean knowsNodes, Set<String> resources, boolean ignorable, Tls tls) {
    /**
     * The TLS configuration of an extender. Certificates and keys are in PEM format.
     *
     * @param anyServer whether server certificate verification is skipped
     * @param authorities the trusted CAs, or null for the JDK's defaults
     * @param certificate the scheduler's client certificate, or null
     */
    public record Tls(boolean anyServer, byte @Nullable [] authorities, byte @Nullable [] certificate,
            byte @Nullable [] key) {}
}
