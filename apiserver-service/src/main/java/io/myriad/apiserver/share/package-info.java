/**
 * Shares the processors between the flows of API Priority and Fairness: measures the cost of each flow's work, and makes
 * long requests and the requests of costly flows take turns.
 */
@NullMarked
package io.myriad.apiserver.share;

import org.jspecify.annotations.NullMarked;
