/** Pods, and the pod templates in workloads. */
@NullMarked
package io.myriad.apiserver.kind.core.pod;

import org.jspecify.annotations.NullMarked;
