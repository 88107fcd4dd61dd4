/** The TCP load balancer in front of the API servers of a local cluster. */
@NullMarked
package io.myriad.local.balancer;

import org.jspecify.annotations.NullMarked;
