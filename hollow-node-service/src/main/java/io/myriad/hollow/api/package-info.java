/**
 * The boundary between simulated kubelets and the API server: the requests that they send without blocking, and the
 * messages in which responses and watch events reach them.
 */
@NullMarked
package io.myriad.hollow.api;

import org.jspecify.annotations.NullMarked;
