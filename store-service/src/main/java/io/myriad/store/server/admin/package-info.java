/** The services for cluster administration: Auth, Cluster and Maintenance, including snapshots. */
@NullMarked
package io.myriad.store.server.admin;

import org.jspecify.annotations.NullMarked;
