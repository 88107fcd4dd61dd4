/** The kinds of the core API group. Pods and Services have subpackages; Events are in {@code kind.events}. */
@NullMarked
package io.myriad.apiserver.kind.core;

import org.jspecify.annotations.NullMarked;
