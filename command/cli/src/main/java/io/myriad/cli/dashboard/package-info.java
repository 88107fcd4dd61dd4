/** {@code dashboard}, which runs the dashboard service. */
@NullMarked
package io.myriad.cli.dashboard;

import org.jspecify.annotations.NullMarked;
