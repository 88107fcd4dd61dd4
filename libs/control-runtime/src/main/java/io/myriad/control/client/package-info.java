/**
 * The Kubernetes API client: requests, watches, credentials and failover between API servers. Caches of objects are in
 * {@code informer}.
 */
@NullMarked
package io.myriad.control.client;

import org.jspecify.annotations.NullMarked;
