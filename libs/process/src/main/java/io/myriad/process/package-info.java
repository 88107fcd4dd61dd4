/** What all services of a process share: the heap, the carrier threads, and markers for log messages. */
@NullMarked
package io.myriad.process;

import org.jspecify.annotations.NullMarked;
