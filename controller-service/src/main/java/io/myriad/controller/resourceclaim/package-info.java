/** Generates ResourceClaims for pods from templates, and tracks the consumers of each claim. */
@NullMarked
package io.myriad.controller.resourceclaim;

import org.jspecify.annotations.NullMarked;
