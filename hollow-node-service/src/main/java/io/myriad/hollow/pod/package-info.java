/**
 * The pods of a simulated node: admission, sandbox, volumes, resizing, status and deletion. {@link
 * io.myriad.hollow.pod.NodePods} is the entry for a node's kubelet.
 */
@NullMarked
package io.myriad.hollow.pod;

import org.jspecify.annotations.NullMarked;
