/** Finalizes the store's upgrade when the control plane has been healthy for long enough. */
@NullMarked
package io.myriad.apiserver.upgrade;

import org.jspecify.annotations.NullMarked;
