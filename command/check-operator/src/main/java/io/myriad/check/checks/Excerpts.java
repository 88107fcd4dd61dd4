package io.myriad.check.checks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Fault;
import io.myriad.check.model.LogLine;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;

/** Quotes the requests and the log of a run, without the values of Secrets. */
final class Excerpts {
    static final int SHOWN_CHARACTERS = 500;
    private static final int SHOWN_REQUESTS = 8;
    private static final int WRITES_BEFORE_FAULT = 4;
    private static final int SHOWN_LINES = 5;
    /** Further repetitions of a request would displace the other requests. */
    private static final int SHOWN_REPETITIONS = 3;
    /** An operator logs a request shortly before or after its response. */
    private static final long LOG_MARGIN_MILLIS = 1000;
    private static final Pattern ERROR = Pattern.compile("(?i)error|fail|exception|panic|forbidden|warn|^[EWF]\\d{4} ");
    private static final Pattern STACK_FRAME = Pattern.compile("\\s.*|\\S+");
    private static final Pattern NUMBER = Pattern.compile("\\p{XDigit}{4,}|\\d+");

    private Excerpts() {}

    /** Returns a suspicion with the last of the given requests, and the log of their time. */
    static Finding suspicion(Run run, String subject, String message, List<String> details, List<ApiCall> requests) {
        List<ApiCall> shown = last(requests, SHOWN_REQUESTS);
        return new Finding(subject, message, details, requests(run, shown), shown.isEmpty()
                ? log(run, run.startMillis(run.steps().size() - 1), Long.MAX_VALUE)
                : log(run, shown.getFirst().millis() - LOG_MARGIN_MILLIS, shown.getLast().millis() + LOG_MARGIN_MILLIS),
                Fault.NONE);
    }

    /** Returns a suspicion that a step has left work on an object undone, with the failures and the log of that step. */
    static Finding omission(Run run, int step, ObjectKey object, String subject, String message, List<String> details) {
        List<ApiCall> requests = Stream.concat(
                last(run.writesTo(object).stream().filter(call -> call.step() <= step && !call.isRedundant()).toList(),
                        SHOWN_REQUESTS / 2).stream(),
                last(run.callsIn(step).filter(call -> call.code() >= 400 && !call.isRedundant()).toList(),
                        SHOWN_REQUESTS / 2).stream())
                .distinct().sorted(Comparator.comparingLong(ApiCall::millis)).toList();
        return new Finding(subject, message, details, requests(run, requests),
                log(run, run.startMillis(step), run.steps().get(step).endMillis()), Fault.NONE);
    }

    /** Returns a finding with the requests around a fault, and the log from then until {@code endMillis}. */
    static Finding aroundFault(Run run, Fault fault, long endMillis, String problem, List<String> details) {
        long millis = run.injection().millis();
        List<String> lines = new ArrayList<>(requests(run,
                last(run.calls().stream().filter(call -> call.isWrite() && call.millis() <= millis).toList(),
                        WRITES_BEFORE_FAULT)));
        lines.add(timed(millis, "[" + fault + "]"));
        Predicate<ApiCall> relevant = call -> call.isWrite()
                || (fault.kind() == Fault.Kind.EXPIRE && call.resource().equals(fault.resource()));
        Map<String, Integer> seen = new HashMap<>();
        lines.addAll(requests(run,
                run.calls().stream().filter(call -> call.millis() > millis && call.millis() <= endMillis)
                        .filter(relevant)
                        .filter(call -> seen.merge(call.request() + call.code(), 1,
                                Integer::sum) <= (call.isEffective() ? SHOWN_REPETITIONS : 1))
                        .limit(3 * SHOWN_REQUESTS).toList()));
        return new Finding(fault.toString(), problem + " " + fault.description(), details, lines,
                log(run, millis, endMillis), fault);
    }

    /** Shows each of the server's messages once. */
    private static List<String> requests(Run run, List<ApiCall> calls) {
        Set<String> seen = new HashSet<>(Set.of(""));
        return calls.stream().map(call -> call + (seen.add(call.message())
                ? ", " + run.secrets().quote(call.message(), SHOWN_CHARACTERS).replace('\n', ' ')
                : "")).toList();
    }

    /** Returns a few lines of a period. Errors are preferred, and lines that differ only in numbers count once. */
    static List<String> log(Run run, long fromMillis, long toMillis) {
        Set<String> seen = new HashSet<>();
        List<LogLine> lines = run.log().stream().filter(line -> line.millis() >= fromMillis && line.millis() <= toMillis
                && seen.add(NUMBER.matcher(line.text()).replaceAll(""))).toList();
        Set<LogLine> chosen = lines.reversed().stream().sorted(Comparator.comparingInt(Excerpts::rank))
                .limit(SHOWN_LINES).collect(Collectors.toSet());
        return lines.stream().filter(chosen::contains)
                .map(line -> timed(line.millis(), run.secrets().quote(line.text(), SHOWN_CHARACTERS))).toList();
    }

    private static int rank(LogLine line) {
        return STACK_FRAME.matcher(line.text()).matches() ? 2 : ERROR.matcher(line.text()).find() ? 0 : 1;
    }

    private static String timed(long millis, String text) {
        return String.format(Locale.ROOT, "%6.2fs %s", millis / 1000.0, text);
    }

    static List<ApiCall> last(List<ApiCall> calls, int count) {
        return calls.subList(Math.max(0, calls.size() - count), calls.size());
    }
}
