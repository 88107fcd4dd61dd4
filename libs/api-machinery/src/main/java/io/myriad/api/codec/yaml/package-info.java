/** Reads YAML as Kubernetes does. */
@NullMarked
package io.myriad.api.codec.yaml;

import org.jspecify.annotations.NullMarked;
