/**
 * Informers: local caches of API objects, kept current by list and watch. Controllers react to their changes through
 * the work queues in {@code queue}.
 */
@NullMarked
package io.myriad.control.informer;

import org.jspecify.annotations.NullMarked;
