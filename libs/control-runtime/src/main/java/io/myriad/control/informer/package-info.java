/**
 * Informers: local caches of API objects, kept current by list and watch. What a change leads to is decided by
 * controllers, through {@code queue}.
 */
@NullMarked
package io.myriad.control.informer;

import org.jspecify.annotations.NullMarked;
