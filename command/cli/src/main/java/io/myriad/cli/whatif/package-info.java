/** {@code what-if}: its flags, and the temporary cluster in which its program runs. */
@NullMarked
package io.myriad.cli.whatif;

import org.jspecify.annotations.NullMarked;
