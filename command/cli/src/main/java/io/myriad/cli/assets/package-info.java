/** The commands that provide Myriad's services as the programs that envtest starts. */
@NullMarked
package io.myriad.cli.assets;

import org.jspecify.annotations.NullMarked;
