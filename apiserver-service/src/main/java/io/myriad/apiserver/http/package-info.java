/**
 * The HTTP server: connections, request filters, routing, content negotiation, and responses. {@link
 * io.myriad.apiserver.http.filter.ApiFrontend} is the filter chain that every request passes.
 */
@NullMarked
package io.myriad.apiserver.http;

import org.jspecify.annotations.NullMarked;
