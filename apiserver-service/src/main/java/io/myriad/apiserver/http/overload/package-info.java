/** Overload protection: measures the server's load, and limits in-flight requests and the memory for their bodies. */
@NullMarked
package io.myriad.apiserver.http.overload;

import org.jspecify.annotations.NullMarked;
