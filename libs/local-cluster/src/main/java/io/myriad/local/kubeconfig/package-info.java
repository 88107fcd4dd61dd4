/** Reads a user's kubeconfig files, and adds and removes clusters without changing anything else in them. */
@NullMarked
package io.myriad.local.kubeconfig;

import org.jspecify.annotations.NullMarked;
