/**
 * Defaulting and validation of the built-in kinds, one {@link io.myriad.apiserver.kind.strategy.Strategy} per kind. {@link
 * io.myriad.apiserver.kind.Strategies} maps kinds to strategies.
 */
@NullMarked
package io.myriad.apiserver.kind;

import org.jspecify.annotations.NullMarked;
