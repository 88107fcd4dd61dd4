/** Keeps the failure of one object or one iteration from ending a background loop. */
@NullMarked
package io.myriad.apiserver.isolation;

import org.jspecify.annotations.NullMarked;
