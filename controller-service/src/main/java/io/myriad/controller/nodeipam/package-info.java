/** The node IPAM controller: allocates pod CIDRs to nodes. */
@NullMarked
package io.myriad.controller.nodeipam;

import org.jspecify.annotations.NullMarked;
