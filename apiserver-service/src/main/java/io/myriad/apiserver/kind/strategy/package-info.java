/** The interface between the registry and a kind, and the building blocks of its implementations. */
@NullMarked
package io.myriad.apiserver.kind.strategy;

import org.jspecify.annotations.NullMarked;
