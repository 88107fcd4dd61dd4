/**
 * Publishes the leader among the replicas of a service to the Kubernetes cluster that runs their pods: in a ConfigMap
 * and in {@code /actuator/info}. This is for people and dashboards; the leader is elected with a Lease in Myriad's own
 * API. Services do not depend on this module, which is only on the class path in a pod.
 */
@NullMarked
package io.myriad.leaderpublisher;

import org.jspecify.annotations.NullMarked;
