/**
 * The {@code x-kubernetes-validations} of a schema: their compilation, the limits on their estimated cost, and their
 * evaluation on an object.
 */
@NullMarked
package io.myriad.cel.validation;

import org.jspecify.annotations.NullMarked;
