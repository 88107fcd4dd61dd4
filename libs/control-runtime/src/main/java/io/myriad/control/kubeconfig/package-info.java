/** Reads kubeconfig files as client-go does, and obtains the credentials that they name. */
@NullMarked
package io.myriad.control.kubeconfig;

import org.jspecify.annotations.NullMarked;
