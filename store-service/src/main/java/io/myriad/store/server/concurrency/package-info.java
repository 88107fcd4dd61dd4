/** The Lock and Election services, built on keys, leases and watches. Calls block, each on a virtual thread. */
@NullMarked
package io.myriad.store.server.concurrency;

import org.jspecify.annotations.NullMarked;
