/**
 * The kinds of the API group {@code resource.k8s.io}: claims, classes, slices and taint rules of dynamic resource
 * allocation.
 */
@NullMarked
package io.myriad.apiserver.kind.resource;

import org.jspecify.annotations.NullMarked;
