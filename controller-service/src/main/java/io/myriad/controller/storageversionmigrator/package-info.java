/** Rewrites all objects of a resource in the current storage version. */
@NullMarked
package io.myriad.controller.storageversionmigrator;

import org.jspecify.annotations.NullMarked;
