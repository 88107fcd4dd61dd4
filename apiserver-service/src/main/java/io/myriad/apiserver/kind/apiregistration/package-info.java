/** The kinds of the API group {@code apiregistration.k8s.io}: APIServices. */
@NullMarked
package io.myriad.apiserver.kind.apiregistration;

import org.jspecify.annotations.NullMarked;
