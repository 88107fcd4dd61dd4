/**
 * A cluster in this process, with the means to read and install manifests and to inject faults. The test library's server,
 * {@code what-if} and the checks share it; no service has it on its class path.
 */
@NullMarked
package io.myriad.throwaway;

import org.jspecify.annotations.NullMarked;
