/** The program behind {@code --from}: reads a source, turns its objects into a safe copy, and writes that as an etcd snapshot. */
@NullMarked
package io.myriad.importer;

import org.jspecify.annotations.NullMarked;
