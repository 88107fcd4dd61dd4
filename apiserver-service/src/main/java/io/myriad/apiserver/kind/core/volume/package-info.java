/** Volume sources and claim specs, which pods, PersistentVolumes and StatefulSets share. */
@NullMarked
package io.myriad.apiserver.kind.core.volume;

import org.jspecify.annotations.NullMarked;
