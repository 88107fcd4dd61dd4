/**
 * The changes that a page can make to a simulated cluster.
 *
 * <p>Pools are scaled with the code of {@code myriad scale nodes}, since their sizes are in the cluster's directory and
 * not in the API.
 */
@NullMarked
package io.myriad.dashboard.action;

import org.jspecify.annotations.NullMarked;
