/** The dashboard's application and wiring. Data flows from {@code cluster} and {@code controlplane} through {@code feed} to {@code web}. */
@NullMarked
package io.myriad.dashboard;

import org.jspecify.annotations.NullMarked;
