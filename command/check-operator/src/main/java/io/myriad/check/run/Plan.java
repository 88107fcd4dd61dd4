package io.myriad.check.run;

import java.time.Duration;
import java.util.List;

import io.myriad.check.input.Samples;
import io.myriad.check.model.Fault;
import io.myriad.check.model.Reference;
import io.myriad.throwaway.Manifest;

/**
 * What one run does.
 *
 * @param revisions what each step after the start applies
 * @param deleted the samples that a last step deletes; none for a run without that step
 * @param quietPeriod the time without writes after which a step has settled
 * @param expected the states of clean runs for each step, or none. A step ends as soon as it reaches its state, and
 *        the run ends after a step that does not
 * @param measuring whether the run only measures requests and memory. A step then also waits until the operator's processes
 *        are idle, since filling a cache causes no writes, and the fields that a write changes are not recorded
 */
public record Plan(List<List<Manifest>> revisions, List<Manifest> deleted, Duration quietPeriod, Fault fault,
        List<Reference> expected, boolean measuring) {
    /** Creates, revises and deletes the samples. */
    public static Plan clean(Samples samples, Duration quietPeriod) {
        return new Plan(samples.revisions(), samples.objects(), quietPeriod, Fault.NONE, List.of(), false);
    }

    /** Only creates the objects. */
    public static Plan creating(List<Manifest> objects, Duration quietPeriod) {
        return new Plan(List.of(objects), List.of(), quietPeriod, Fault.NONE, List.of(), true);
    }

    /** Creates the objects and deletes them again. */
    public static Plan creatingAndDeleting(List<Manifest> objects, Duration quietPeriod) {
        return new Plan(List.of(objects), objects, quietPeriod, Fault.NONE, List.of(), true);
    }

    public Plan with(Fault newFault, List<Reference> newExpected) {
        return new Plan(revisions, deleted, quietPeriod, newFault, newExpected, measuring);
    }
}
