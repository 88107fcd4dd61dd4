/** The kinds of the API group {@code node.k8s.io}: RuntimeClasses. */
@NullMarked
package io.myriad.apiserver.kind.node;

import org.jspecify.annotations.NullMarked;
