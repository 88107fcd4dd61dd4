/**
 * The HTTP server. {@link io.myriad.apiserver.http.ApiServer} assembles it from the subpackages. A request passes
 * {@code transport}, {@code filter} and {@code endpoint}; the response is written by {@code encoding}, {@code watch}
 * or {@code proxy}. {@code call} and {@code stream} are the types that they share.
 */
@NullMarked
package io.myriad.apiserver.http;

import org.jspecify.annotations.NullMarked;
