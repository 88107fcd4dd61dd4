/** The kinds of the API group {@code storagemigration.k8s.io}: StorageVersionMigrations. */
@NullMarked
package io.myriad.apiserver.kind.storagemigration;

import org.jspecify.annotations.NullMarked;
