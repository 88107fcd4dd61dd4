/**
 * The kinds of the API group {@code admissionregistration.k8s.io}: webhook configurations, admission policies and
 * their bindings.
 */
@NullMarked
package io.myriad.apiserver.kind.admissionregistration;

import org.jspecify.annotations.NullMarked;
