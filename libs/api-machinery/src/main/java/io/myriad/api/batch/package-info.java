/** The wire format in which Myriad's components send several writes in one HTTP request. */
@NullMarked
package io.myriad.api.batch;

import org.jspecify.annotations.NullMarked;
