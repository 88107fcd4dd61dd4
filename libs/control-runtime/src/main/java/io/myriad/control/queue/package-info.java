/** Work queues with client-go's semantics, and the workers that reconcile their keys. */
@NullMarked
package io.myriad.control.queue;

import org.jspecify.annotations.NullMarked;
