/**
 * Publishes the holder of the Lease to the host cluster, which is the Kubernetes cluster that runs the service's pod,
 * in the ConfigMap of spring-cloud-kubernetes-fabric8-leader.
 */
@NullMarked
package io.myriad.leader.host;

import org.jspecify.annotations.NullMarked;
