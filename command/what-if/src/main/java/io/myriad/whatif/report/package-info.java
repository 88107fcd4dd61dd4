/** Formats findings as text and as HTML. */
@NullMarked
package io.myriad.whatif.report;

import org.jspecify.annotations.NullMarked;
