/** Batches of writes from Myriad's own components. */
@NullMarked
package io.myriad.apiserver.http.batch;

import org.jspecify.annotations.NullMarked;
