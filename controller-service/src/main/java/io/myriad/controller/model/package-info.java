/** The small immutable representations of API objects that the controllers' informers cache. */
@NullMarked
package io.myriad.controller.model;

import org.jspecify.annotations.NullMarked;
