/** The files through which the command and the test library talk to the program. This package needs no service. */
@NullMarked
package io.myriad.check.launch;

import org.jspecify.annotations.NullMarked;
