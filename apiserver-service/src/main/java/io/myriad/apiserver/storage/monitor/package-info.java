/** Decides whether the API server's watch on the store is current. It does no I/O and reads no clock. */
@NullMarked
package io.myriad.apiserver.storage.monitor;

import org.jspecify.annotations.NullMarked;
