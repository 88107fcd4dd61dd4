/** Request and watch metrics under the names of kube-apiserver. */
@NullMarked
package io.myriad.apiserver.http.metrics;

import org.jspecify.annotations.NullMarked;
