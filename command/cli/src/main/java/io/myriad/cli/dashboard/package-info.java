/** Runs the dashboard service for {@code myriad dashboard}. */
@NullMarked
package io.myriad.cli.dashboard;

import org.jspecify.annotations.NullMarked;
