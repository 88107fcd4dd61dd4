/** Myriad's additions to API Priority and Fairness, as the API server and the command see them. */
@NullMarked
package io.myriad.model.flow;

import org.jspecify.annotations.NullMarked;
