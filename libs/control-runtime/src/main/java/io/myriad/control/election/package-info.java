/** Leader election with a Lease, compatible with client-go's. */
@NullMarked
package io.myriad.control.election;

import org.jspecify.annotations.NullMarked;
