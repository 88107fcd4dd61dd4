/**
 * Removes the protection finalizers from terminating claims, volumes and VolumeAttributesClasses once they are unused.
 */
@NullMarked
package io.myriad.controller.volumeprotection;

import org.jspecify.annotations.NullMarked;
