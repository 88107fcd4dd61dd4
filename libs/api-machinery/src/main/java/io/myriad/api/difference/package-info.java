/** Diffs for validation errors about forbidden changes, in the format of kube-apiserver. */
@NullMarked
package io.myriad.api.difference;

import org.jspecify.annotations.NullMarked;
