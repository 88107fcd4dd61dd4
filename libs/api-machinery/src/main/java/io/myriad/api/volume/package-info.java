/**
 * Matches PersistentVolumes to claims. Shared by the PersistentVolume controller and the scheduler, which must agree.
 */
@NullMarked
package io.myriad.api.volume;

import org.jspecify.annotations.NullMarked;
