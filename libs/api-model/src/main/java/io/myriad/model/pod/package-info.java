/** The objects that pods reference, as the Node authorizer and kubelets see them. */
@NullMarked
package io.myriad.model.pod;

import org.jspecify.annotations.NullMarked;
