/**
 * The client side of the proxy: finds the {@link io.myriad.apiserver.proxy.Backend} of a kubelet, pod or Service, and
 * exchanges HTTP/1.1 messages with it. The address comes from API objects only, and a request contributes nothing but a
 * {@link io.myriad.apiserver.proxy.RequestTarget}, headers and a body. {@code http.ReverseProxy} is the server side.
 *
 * <p>A name is resolved once, so the address that was checked is the one that is used.
 */
@NullMarked
package io.myriad.apiserver.proxy;

import org.jspecify.annotations.NullMarked;
