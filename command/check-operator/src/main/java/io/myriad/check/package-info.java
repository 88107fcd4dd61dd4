/** The program behind {@code check operator}; see {@code docs/design/check-operator.md}. */
@NullMarked
package io.myriad.check;

import org.jspecify.annotations.NullMarked;
