/** Write hooks of single kinds: checks and side effects that need more than the object itself. */
@NullMarked
package io.myriad.apiserver.registry.hooks;

import org.jspecify.annotations.NullMarked;
