/** The kinds of the API group {@code coordination.k8s.io}: Leases. */
@NullMarked
package io.myriad.apiserver.kind.coordination;

import org.jspecify.annotations.NullMarked;
