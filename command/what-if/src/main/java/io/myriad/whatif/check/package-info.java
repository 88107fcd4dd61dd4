/** The rules of {@code check manifests}: what a revision needs from elsewhere, its findings, and which of them count. */
@NullMarked
package io.myriad.whatif.check;

import org.jspecify.annotations.NullMarked;
