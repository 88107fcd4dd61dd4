/** Starts, restarts, scales and deletes a cluster on this machine, and waits until it is ready. */
@NullMarked
package io.myriad.local.lifecycle;

import org.jspecify.annotations.NullMarked;
