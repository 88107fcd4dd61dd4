/** Clients for a running cluster: for its API server, and for the health and metrics of its services. */
@NullMarked
package io.myriad.local.client;

import org.jspecify.annotations.NullMarked;
