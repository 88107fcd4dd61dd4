/** The Watch service and the encoding of its responses. Watchers are dispatched in {@code io.myriad.store.mvcc}. */
@NullMarked
package io.myriad.store.server.watch;

import org.jspecify.annotations.NullMarked;
