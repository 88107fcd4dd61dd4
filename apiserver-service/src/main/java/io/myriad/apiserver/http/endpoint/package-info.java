/** Routing, and the handlers of resources, subresources and non-resource paths such as discovery and health. */
@NullMarked
package io.myriad.apiserver.http.endpoint;

import org.jspecify.annotations.NullMarked;
