/** Tells kubelets how long they may cache Secrets and ConfigMaps. */
@NullMarked
package io.myriad.controller.ttl;

import org.jspecify.annotations.NullMarked;
