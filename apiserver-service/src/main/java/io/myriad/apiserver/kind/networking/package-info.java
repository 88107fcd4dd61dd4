/**
 * The kinds of the API group {@code networking.k8s.io}: Ingresses, IngressClasses, NetworkPolicies, IPAddresses and
 * ServiceCIDRs.
 */
@NullMarked
package io.myriad.apiserver.kind.networking;

import org.jspecify.annotations.NullMarked;
