/** Subresources with operations of their own: binding, eviction, scale, and updates of a part of an object. */
@NullMarked
package io.myriad.apiserver.registry.subresource;

import org.jspecify.annotations.NullMarked;
