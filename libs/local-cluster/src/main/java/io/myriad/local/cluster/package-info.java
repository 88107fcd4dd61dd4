/** The parts of a cluster: services and their flags, processes, ports, directories and certificates. */
@NullMarked
package io.myriad.local.cluster;

import org.jspecify.annotations.NullMarked;
