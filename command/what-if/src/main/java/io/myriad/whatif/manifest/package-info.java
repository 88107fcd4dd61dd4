/** Compares manifests with their previous state, and checks what they refer to. It does no I/O. */
@NullMarked
package io.myriad.whatif.manifest;

import org.jspecify.annotations.NullMarked;
