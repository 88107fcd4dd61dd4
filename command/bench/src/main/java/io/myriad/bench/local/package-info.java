/** Loads and measurements that need a Myriad cluster on this machine: its files, its services' metrics, restarts. */
@NullMarked
package io.myriad.bench.local;

import org.jspecify.annotations.NullMarked;
