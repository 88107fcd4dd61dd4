/** Mirrors user-managed Endpoints to EndpointSlices. */
@NullMarked
package io.myriad.controller.endpointslicemirroring;

import org.jspecify.annotations.NullMarked;
