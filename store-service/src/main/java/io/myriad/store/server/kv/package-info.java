/**
 * The KV and Lease services: they turn requests into proposals and reads. Handlers run on event loops and never block.
 */
@NullMarked
package io.myriad.store.server.kv;

import org.jspecify.annotations.NullMarked;
