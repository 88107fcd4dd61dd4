/** Summaries of a cluster's state: pending pods, allocation, and the impact of a change. No I/O. */
@NullMarked
package io.myriad.analysis;

import org.jspecify.annotations.NullMarked;
