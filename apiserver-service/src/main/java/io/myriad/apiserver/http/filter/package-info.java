/**
 * The filter chain that every request passes before routing: audit, authentication, impersonation, limits and
 * authorization.
 */
@NullMarked
package io.myriad.apiserver.http.filter;

import org.jspecify.annotations.NullMarked;
