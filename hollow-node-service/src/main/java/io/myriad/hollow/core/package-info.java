/**
 * Simulated kubelets, which register nodes, renew leases and report pod status without running containers. One thread
 * drives all nodes; time is a parameter, and API access is behind an interface.
 */
@NullMarked
package io.myriad.hollow.core;

import org.jspecify.annotations.NullMarked;
