/**
 * A cluster in this process, with the means to install manifests and to inject faults. The test library's server and
 * {@code check operator} share it; no service has it on its class path.
 */
@NullMarked
package io.myriad.throwaway;

import org.jspecify.annotations.NullMarked;
