/** Process-wide settings of the JVM. */
@NullMarked
package io.myriad.starter.jvm;

import org.jspecify.annotations.NullMarked;
