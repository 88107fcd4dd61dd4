/**
 * CustomResourceDefinitions: their validation, conditions and lifecycle, and the resources that they add to the
 * catalog. Requests for custom resources are served by {@code registry} like all others; schemas are in {@code
 * io.myriad.api.custom}.
 *
 * <p>As in upstream, definitions are stored as {@code v1beta1}. Their metrics are removed with them, so that
 * short-lived definitions leak no series. No JSON schema library is used, since it would have another dialect and other
 * errors.
 */
@NullMarked
package io.myriad.apiserver.custom;

import org.jspecify.annotations.NullMarked;
