/** The user's manifests and samples, and what they say about the operator. */
@NullMarked
package io.myriad.check.input;

import org.jspecify.annotations.NullMarked;
