/** The kinds of the API group {@code discovery.k8s.io}: EndpointSlices. */
@NullMarked
package io.myriad.apiserver.kind.discovery;

import org.jspecify.annotations.NullMarked;
