/**
 * The client ports: listeners, connection limits, the gRPC servers, and the HTTP paths for health, version and
 * metrics.
 */
@NullMarked
package io.myriad.store.server.endpoint;

import org.jspecify.annotations.NullMarked;
