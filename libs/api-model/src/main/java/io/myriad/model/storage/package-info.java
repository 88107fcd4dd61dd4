/** Volumes, claims and StorageClasses, with the matching rules that the binder and the scheduler must agree on. */
@NullMarked
package io.myriad.model.storage;

import org.jspecify.annotations.NullMarked;
