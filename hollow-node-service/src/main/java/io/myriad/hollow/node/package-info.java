/**
 * Simulated kubelets, which register Nodes, renew their Leases, report their status and play their outages. One thread
 * drives all nodes; time is a parameter, and API access is behind an interface.
 */
@NullMarked
package io.myriad.hollow.node;

import org.jspecify.annotations.NullMarked;
