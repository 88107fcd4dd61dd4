/**
 * The validation language ({@link io.myriad.apiserver.kind.validation.Check}), and the validation of values that
 * several API groups use: names, labels, conditions, addresses, certificates and resource quantities.
 */
@NullMarked
package io.myriad.apiserver.kind.validation;

import org.jspecify.annotations.NullMarked;
