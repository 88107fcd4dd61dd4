/** Cluster membership: a member's identity, its view of the other members, and reconfiguration. */
@NullMarked
package io.myriad.store.server.cluster;

import org.jspecify.annotations.NullMarked;
