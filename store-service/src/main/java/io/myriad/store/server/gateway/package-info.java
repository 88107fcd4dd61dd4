/** The JSON gateway: translates HTTP/1.1 requests under {@code /v3} into gRPC calls. */
@NullMarked
package io.myriad.store.server.gateway;

import org.jspecify.annotations.NullMarked;
