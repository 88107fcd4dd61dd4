/** Summaries of a cluster's state: pods, nodes, controllers, and why pods are pending. No I/O. */
@NullMarked
package io.myriad.analysis;

import org.jspecify.annotations.NullMarked;
