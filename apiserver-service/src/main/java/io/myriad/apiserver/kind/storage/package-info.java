/**
 * The kinds of the API group {@code storage.k8s.io}: StorageClasses, VolumeAttributesClasses, VolumeAttachments and
 * the CSI kinds.
 */
@NullMarked
package io.myriad.apiserver.kind.storage;

import org.jspecify.annotations.NullMarked;
