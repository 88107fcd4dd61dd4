/**
 * CEL as Kubernetes uses it: {@code x-kubernetes-validations} in schemas, admission policies, match conditions and
 * device selectors. Derives types from schemas, adds Kubernetes' function libraries, and enforces cost limits. The CEL
 * library itself is loaded when the first expression is compiled.
 */
@NullMarked
package io.myriad.cel;

import org.jspecify.annotations.NullMarked;
