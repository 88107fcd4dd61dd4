/** API aggregation: tracks APIServices, checks their availability, and routes requests to extension API servers. */
@NullMarked
package io.myriad.apiserver.aggregation;

import org.jspecify.annotations.NullMarked;
