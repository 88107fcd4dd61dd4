/** Events, which the core API group and {@code events.k8s.io} serve with different field names. */
@NullMarked
package io.myriad.apiserver.kind.events;

import org.jspecify.annotations.NullMarked;
