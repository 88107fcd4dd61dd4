/** Which PersistentVolume suits which claim: the controller that binds them and the scheduler have to agree. */
@NullMarked
package io.myriad.api.volume;

import org.jspecify.annotations.NullMarked;
