/** Light clients that run beside a load or a fault, and report what users of the cluster would notice. */
@NullMarked
package io.myriad.bench.clients;

import org.jspecify.annotations.NullMarked;
