/**
 * Spring Boot starter that reports a replica's {@link io.myriad.control.election.Leadership} as application events and
 * through the Actuator. It never takes part in the decision: the Lease alone determines the leader.
 */
@NullMarked
package io.myriad.leader;

import org.jspecify.annotations.NullMarked;
