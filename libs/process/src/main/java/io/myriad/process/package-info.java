/** Conventions that all services of a process follow: the division of the heap, and markers for log messages. */
@NullMarked
package io.myriad.process;

import org.jspecify.annotations.NullMarked;
