/**
 * Forwards requests to kubelets, pods, Services and extension servers: logs, exec, attach, port forwarding and the
 * proxy subresource. The client side is in {@code io.myriad.apiserver.proxy}.
 */
@NullMarked
package io.myriad.apiserver.http.proxy;

import org.jspecify.annotations.NullMarked;
