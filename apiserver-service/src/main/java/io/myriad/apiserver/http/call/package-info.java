/**
 * A request and its response as filters and endpoints see them, independent of the protocol: request info, query,
 * deadline, warnings and audit record.
 */
@NullMarked
package io.myriad.apiserver.http.call;

import org.jspecify.annotations.NullMarked;
