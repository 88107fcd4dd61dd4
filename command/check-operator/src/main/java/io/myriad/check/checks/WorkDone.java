package io.myriad.check.checks;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.myriad.check.model.ApiCall;
import io.myriad.check.model.LogLine;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.report.Work;

/** The rules for what counts as the operator's work in a run. Only a write that has changed something does. */
final class WorkDone {
    /** Operators log the conflicts that they then resolve with a retry. */
    private static final Pattern CONFLICT = Pattern.compile("the object has been modified");

    private WorkDone() {}

    static Work in(Run run) {
        List<ObjectKey> created = objects(run, ApiCall::isCreation);
        List<ObjectKey> changed = objects(run, ApiCall::isEffective).stream()
                .filter(Predicate.not(Set.copyOf(created)::contains)).toList();
        List<LogLine> errors = run.log().stream().filter(line -> line.level() == LogLine.Level.ERROR).toList();
        return new Work(names(created), names(changed), Excerpts.firstLines(run, errors), errors.size());
    }

    private static List<ObjectKey> objects(Run run, Predicate<ApiCall> kind) {
        return run.calls().stream().filter(kind).map(ApiCall::object).distinct().toList();
    }

    private static List<String> names(List<ObjectKey> objects) {
        return objects.stream().map(ObjectKey::toString).toList();
    }

    /** Whether the operator has changed anything since the samples were created. */
    static boolean any(Run run) {
        return run.calls().stream().anyMatch(call -> call.step() > 0 && call.isEffective());
    }

    /**
     * Returns the errors that were logged while the samples existed, unless the operator has reported one as ready,
     * or an object that it has created for them still exists. Frameworks add finalizers and annotations even if each
     * handler fails.
     */
    static List<LogLine> errorsInItsPlace(Run run) {
        if (run.applied().isEmpty() || run.applied().stream().anyMatch(Run.Step::ready)
                || !run.children().isEmpty()) {
            return List.of();
        }
        long endMillis = run.applied().getLast().endMillis();
        return run.log().stream().filter(line -> line.millis() >= run.startMillis(1) && line.millis() <= endMillis
                && line.level() == LogLine.Level.ERROR && !CONFLICT.matcher(line.text()).find()).toList();
    }
}
