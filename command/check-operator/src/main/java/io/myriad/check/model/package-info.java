/** What a run of the operator has shown. No I/O. */
@NullMarked
package io.myriad.check.model;

import org.jspecify.annotations.NullMarked;
