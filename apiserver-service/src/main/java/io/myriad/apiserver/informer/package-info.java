/** Informers inside the API server, which read from its watch caches instead of over HTTP. */
@NullMarked
package io.myriad.apiserver.informer;

import org.jspecify.annotations.NullMarked;
