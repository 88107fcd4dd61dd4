/**
 * The random fault test. A {@link io.myriad.system.faults.Schedule} derives faults from a seed, {@link
 * io.myriad.system.faults.SeedRun} injects them into a replicated cluster while clients record their operations, and
 * {@link io.myriad.system.faults.Checks} judges that history. Schedules and checks are pure.
 */
@NullMarked
package io.myriad.system.faults;

import org.jspecify.annotations.NullMarked;
