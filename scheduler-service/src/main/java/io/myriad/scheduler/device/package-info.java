/**
 * Dynamic resource allocation: ResourceSlices, ResourceClaims, and the allocator that matches them. Performs no I/O.
 */
@NullMarked
package io.myriad.scheduler.device;

import org.jspecify.annotations.NullMarked;
