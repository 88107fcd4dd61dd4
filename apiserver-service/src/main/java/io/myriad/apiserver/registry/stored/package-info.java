/** Reads objects that kube-apiserver has stored in another version or encoding than today's. */
@NullMarked
package io.myriad.apiserver.registry.stored;

import org.jspecify.annotations.NullMarked;
