/**
 * The expressions with which the API server decides on a request: those of admission policies, match conditions and
 * token claims, with the variables and result types of each.
 */
@NullMarked
package io.myriad.cel.admission;

import org.jspecify.annotations.NullMarked;
