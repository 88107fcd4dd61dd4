/** The changes that a page can make to a simulated cluster. */
@NullMarked
package io.myriad.dashboard.action;

import org.jspecify.annotations.NullMarked;
