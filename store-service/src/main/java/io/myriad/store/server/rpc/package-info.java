/**
 * What all gRPC services share: method binding, caller identification, marshalling, response headers and error
 * statuses.
 */
@NullMarked
package io.myriad.store.server.rpc;

import org.jspecify.annotations.NullMarked;
