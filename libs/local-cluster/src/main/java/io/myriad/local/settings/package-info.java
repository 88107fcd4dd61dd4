/** The settings of a cluster and their sources: flags, MYRIAD_* variables, a file, and defaults. */
@NullMarked
package io.myriad.local.settings;

import org.jspecify.annotations.NullMarked;
