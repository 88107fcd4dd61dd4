/**
 * The generic registry: create, get, list, watch, update, patch and delete, for every stored resource. What is
 * specific to a kind is in the subpackages and in {@code io.myriad.apiserver.kind}.
 */
@NullMarked
package io.myriad.apiserver.registry;

import org.jspecify.annotations.NullMarked;
