/** The commands {@code what-if} and {@code check manifests}, which share a program. */
@NullMarked
package io.myriad.cli.whatif;

import org.jspecify.annotations.NullMarked;
