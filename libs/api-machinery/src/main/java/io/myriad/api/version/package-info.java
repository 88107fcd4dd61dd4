/** The supported versions of Kubernetes, and the feature gates in which they differ. */
@NullMarked
package io.myriad.api.version;

import org.jspecify.annotations.NullMarked;
