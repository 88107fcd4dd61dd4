/** Services. */
@NullMarked
package io.myriad.apiserver.kind.core.service;

import org.jspecify.annotations.NullMarked;
