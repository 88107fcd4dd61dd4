/** New nodes: what they are like, and where they go. No I/O. */
@NullMarked
package io.myriad.whatif.node;

import org.jspecify.annotations.NullMarked;
