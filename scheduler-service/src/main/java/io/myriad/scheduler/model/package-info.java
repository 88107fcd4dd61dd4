/** The scheduler's compact immutable representations of API objects, and the readers that create them. */
@NullMarked
package io.myriad.scheduler.model;

import org.jspecify.annotations.NullMarked;
