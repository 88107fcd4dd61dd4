package io.myriad.check.checks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.check.launch.Excerpt;
import io.myriad.check.launch.Fault;
import io.myriad.check.model.ApiCall;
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
    private static final Pattern NUMBER = Pattern.compile("\\p{XDigit}{4,}|\\d+");

    private Excerpts() {}

    /** Returns a suspicion about the object or collection of some requests. */
    static Finding suspicion(Run run, String subject, String message, List<String> details, List<ApiCall> requests) {
        return new Finding(subject, commonObject(requests), message, ofRequests(run, details, requests));
    }

    private static @Nullable ObjectKey commonObject(List<ApiCall> requests) {
        Set<ObjectKey> objects = requests.stream().map(ApiCall::object).collect(Collectors.toSet());
        Set<ObjectKey> common = objects.size() == 1
                ? objects
                : objects.stream().map(object -> object.named("")).collect(Collectors.toSet());
        return common.size() == 1 ? common.iterator().next() : null;
    }

    /** Returns the last of the given requests, and the log of their time. */
    static Excerpt ofRequests(Run run, List<String> details, List<ApiCall> requests) {
        List<ApiCall> shown = last(requests, SHOWN_REQUESTS);
        return new Excerpt(details, requests(run, shown), shown.isEmpty()
                ? log(run, run.startMillis(Math.max(0, run.steps().size() - 1)), Long.MAX_VALUE)
                : log(run, shown.getFirst().millis() - LOG_MARGIN_MILLIS, shown.getLast().millis() + LOG_MARGIN_MILLIS),
                Fault.NONE);
    }

    /** Returns the last writes and failed requests of a step, and its log. The step may be one that has not ended. */
    static Excerpt ofStep(Run run, int step) {
        long endMillis = step < run.steps().size() ? run.steps().get(step).endMillis() : Long.MAX_VALUE;
        return new Excerpt(List.of(), requests(run, telling(run.callsIn(step).toList())),
                log(run, run.startMillis(step), endMillis), Fault.NONE);
    }

    /** Returns the last writes and failed requests of a whole run, and its log. */
    static Excerpt ofRun(Run run) {
        return new Excerpt(List.of(), requests(run, telling(run.calls())), log(run, 0, Long.MAX_VALUE), Fault.NONE);
    }

    /** Without any write or failure, the reads show what the operator has looked at. */
    private static List<ApiCall> telling(List<ApiCall> calls) {
        List<ApiCall> notable = calls.stream().filter(call -> call.isWrite() || call.code() >= 400).toList();
        return last(notable.isEmpty() ? calls : notable, SHOWN_REQUESTS);
    }

    /** Returns a suspicion that a step has left work on an object undone, with the failures and the log of that step. */
    static Finding omission(Run run, int step, ObjectKey object, String subject, String message, List<String> details) {
        List<ApiCall> requests = Stream.concat(
                last(run.writesTo(object).stream().filter(call -> call.step() <= step && !call.isRedundant()).toList(),
                        SHOWN_REQUESTS / 2).stream(),
                last(run.callsIn(step).filter(call -> call.code() >= 400 && !call.isRedundant()).toList(),
                        SHOWN_REQUESTS / 2).stream())
                .distinct().sorted(Comparator.comparingLong(ApiCall::millis)).toList();
        return new Finding(subject, object.unnumbered(), message, new Excerpt(details, requests(run, requests),
                log(run, run.startMillis(step), run.steps().get(step).endMillis()), Fault.NONE));
    }

    /** Returns a finding with the requests around a fault, and the log from then until {@code endMillis}. */
    static Finding aroundFault(Run run, Fault fault, long endMillis, String problem, List<String> details) {
        long millis = run.injection().millis();
        List<String> lines = new ArrayList<>(requests(run,
                last(run.calls().stream().filter(call -> call.isWrite() && call.millis() <= millis).toList(),
                        WRITES_BEFORE_FAULT)));
        if (run.injection().tookEffect()) {
            lines.add(LogLine.timed(millis, "[" + fault + "]"));
        }
        Predicate<ApiCall> relevant = call -> call.isWrite()
                || (fault.kind() == Fault.Kind.EXPIRE && call.resource().equals(fault.resource()));
        Map<String, Integer> seen = new HashMap<>();
        lines.addAll(requests(run,
                run.calls().stream().filter(call -> call.millis() > millis && call.millis() <= endMillis)
                        .filter(relevant)
                        .filter(call -> seen.merge(call.request() + call.code(), 1,
                                Integer::sum) <= (call.isEffective() ? SHOWN_REPETITIONS : 1))
                        .limit(3 * SHOWN_REQUESTS).toList()));
        return new Finding(fault.toString(), null, problem + " " + fault.description(),
                new Excerpt(details, lines, log(run, millis, endMillis), fault));
    }

    /** Shows each of the server's messages once. */
    private static List<String> requests(Run run, List<ApiCall> calls) {
        Set<String> seen = new HashSet<>(Set.of(""));
        return calls.stream().map(call -> call + (seen.add(call.message())
                ? ", " + run.secrets().quote(call.message(), SHOWN_CHARACTERS).replace('\n', ' ')
                : "")).toList();
    }

    /** Returns a few lines of a period. Errors are preferred, and then later lines. */
    static List<String> log(Run run, long fromMillis, long toMillis) {
        List<LogLine> lines = distinct(
                run.log().stream().filter(line -> line.millis() >= fromMillis && line.millis() <= toMillis).toList());
        Set<LogLine> chosen = lines.reversed().stream()
                .collect(Collectors.groupingBy(LogLine::level, TreeMap::new, Collectors.toList())).values().stream()
                .flatMap(List::stream).limit(SHOWN_LINES).collect(Collectors.toSet());
        return firstLines(run, lines.stream().filter(chosen::contains).toList());
    }

    /** Quotes the first few of some lines. */
    static List<String> firstLines(Run run, List<LogLine> lines) {
        return distinct(lines).stream().limit(SHOWN_LINES)
                .map(line -> LogLine.timed(line.millis(), run.secrets().quote(line.text(), SHOWN_CHARACTERS))).toList();
    }

    /** Lines that differ only in numbers count once. */
    private static List<LogLine> distinct(List<LogLine> lines) {
        Set<String> seen = new HashSet<>();
        return lines.stream().filter(line -> seen.add(NUMBER.matcher(line.text()).replaceAll(""))).toList();
    }

    static List<ApiCall> last(List<ApiCall> calls, int count) {
        return calls.subList(Math.max(0, calls.size() - count), calls.size());
    }
}
