/** The leader's lease handling: renewal, expiry and checkpoints of remaining TTLs. */
@NullMarked
package io.myriad.store.server.lease;

import org.jspecify.annotations.NullMarked;
