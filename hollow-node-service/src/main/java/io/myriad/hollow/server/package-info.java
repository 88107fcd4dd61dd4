/**
 * The kubelet API for all nodes of this process: logs, exec, attach, port forwarding and resource usage. Pods are read
 * from the API server on demand, so this package keeps no per-pod state. {@code docs/design/kubelet-server.md} explains
 * the design.
 */
@NullMarked
package io.myriad.hollow.server;

import org.jspecify.annotations.NullMarked;
