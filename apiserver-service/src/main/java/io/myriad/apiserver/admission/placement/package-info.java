/** The optional admission plugins that steer pods to nodes, by node selectors and tolerations. */
@NullMarked
package io.myriad.apiserver.admission.placement;

import org.jspecify.annotations.NullMarked;
