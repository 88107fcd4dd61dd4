/** The leader's part in leases: renewal, expiry and checkpoints of remaining times. */
@NullMarked
package io.myriad.store.server.lease;

import org.jspecify.annotations.NullMarked;
