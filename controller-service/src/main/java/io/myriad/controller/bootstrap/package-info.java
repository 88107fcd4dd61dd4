/** The bootstrap signer and the token cleaner, which let nodes join with kubeadm's bootstrap tokens. */
@NullMarked
package io.myriad.controller.bootstrap;

import org.jspecify.annotations.NullMarked;
