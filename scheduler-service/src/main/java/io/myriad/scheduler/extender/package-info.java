/** The HTTP client for scheduler extenders. */
@NullMarked
package io.myriad.scheduler.extender;

import org.jspecify.annotations.NullMarked;
