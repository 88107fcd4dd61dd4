/** The addresses of the simulated network: which node has which IPs and pod CIDRs, and which pod IPs are in use. */
@NullMarked
package io.myriad.hollow.network;

import org.jspecify.annotations.NullMarked;
