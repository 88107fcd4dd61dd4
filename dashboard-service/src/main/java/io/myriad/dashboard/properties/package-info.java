/** The dashboard's flags as configuration properties. */
@NullMarked
package io.myriad.dashboard.properties;

import org.jspecify.annotations.NullMarked;
