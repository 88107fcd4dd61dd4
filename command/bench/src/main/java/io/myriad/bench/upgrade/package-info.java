/** The load that replaces every process of a control plane, and the ways of replacing them. */
@NullMarked
package io.myriad.bench.upgrade;

import org.jspecify.annotations.NullMarked;
