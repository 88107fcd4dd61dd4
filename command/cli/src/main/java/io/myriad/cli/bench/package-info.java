/** The commands below {@code bench}, which start the load generator and the clusters that it compares. */
@NullMarked
package io.myriad.cli.bench;

import org.jspecify.annotations.NullMarked;
