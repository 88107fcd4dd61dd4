/**
 * The checks that a kubelet, containerd and runc make before a container starts, with their messages. They are pure
 * functions of a pod's spec and of the values that it refers to. What depends on an unknown image or on the
 * configuration of a node passes.
 */
@NullMarked
package io.myriad.hollow.preflight;

import org.jspecify.annotations.NullMarked;
