/** The kinds of the API group {@code rbac.authorization.k8s.io}: roles and their bindings. */
@NullMarked
package io.myriad.apiserver.kind.rbac;

import org.jspecify.annotations.NullMarked;
