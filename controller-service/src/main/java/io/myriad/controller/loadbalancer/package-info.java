/** Assigns addresses to LoadBalancer Services and Ingresses in clusters without a cloud provider. */
@NullMarked
package io.myriad.controller.loadbalancer;

import org.jspecify.annotations.NullMarked;
