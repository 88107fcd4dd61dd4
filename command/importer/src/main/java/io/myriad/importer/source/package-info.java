/** Reads objects from running clusters, dumps and etcd snapshots. */
@NullMarked
package io.myriad.importer.source;

import org.jspecify.annotations.NullMarked;
