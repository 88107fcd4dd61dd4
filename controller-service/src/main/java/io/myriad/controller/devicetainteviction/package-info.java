/** Evicts pods that use tainted devices. */
@NullMarked
package io.myriad.controller.devicetainteviction;

import org.jspecify.annotations.NullMarked;
