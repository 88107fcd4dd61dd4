/** The commands that create, start, stop, restart, resume and delete a cluster. */
@NullMarked
package io.myriad.cli.cluster;

import org.jspecify.annotations.NullMarked;
