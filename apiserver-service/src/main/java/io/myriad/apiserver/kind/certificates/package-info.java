/**
 * The kinds of the API group {@code certificates.k8s.io}: CertificateSigningRequests, ClusterTrustBundles and
 * PodCertificateRequests.
 */
@NullMarked
package io.myriad.apiserver.kind.certificates;

import org.jspecify.annotations.NullMarked;
