/** The commands that run in the containers of Compose and of the Helm chart. */
@NullMarked
package io.myriad.cli.containers;

import org.jspecify.annotations.NullMarked;
