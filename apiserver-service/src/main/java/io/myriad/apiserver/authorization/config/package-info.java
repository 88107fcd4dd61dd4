/** The list of authorizers, from flags or from an AuthorizationConfiguration. */
@NullMarked
package io.myriad.apiserver.authorization.config;

import org.jspecify.annotations.NullMarked;
