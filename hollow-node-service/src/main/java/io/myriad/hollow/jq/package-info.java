/** The query language of jq, for the expressions of stages, with limits on work, depth and memory. */
@NullMarked
package io.myriad.hollow.jq;

import org.jspecify.annotations.NullMarked;
