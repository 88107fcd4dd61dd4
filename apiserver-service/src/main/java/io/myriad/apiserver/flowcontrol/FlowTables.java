package io.myriad.apiserver.flowcontrol;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

import io.myriad.apiserver.authorization.Authorizer.Attributes;
import io.myriad.apiserver.flowcontrol.Flow.Level;
import io.myriad.apiserver.flowcontrol.PriorityLevel.Snapshot;

/**
 * Renders priority levels, queues and requests as the tables of kube-apiserver's
 * {@code /debug/api_priority_and_fairness}.
 */
final class FlowTables {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.nnnnnnnnn",
            Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String NEVER = "0001-01-01T00:00:00Z";
    private static final List<String> REQUEST = List.of("PriorityLevelName", "FlowSchemaName", "QueueIndex",
            "RequestIndexInQueue", "FlowDistingsher", "ArriveTime", "InitialSeats", "FinalSeats", "AdditionalLatency",
            "StartTime");
    private static final List<String> DETAILS = List.of("UserName", "Verb", "APIPath", "Namespace", "Name",
            "APIVersion", "Resource", "SubResource");

    /** The snapshot of one priority level. */
    private record Row(String name, Snapshot level) {}

    private final List<Row> levels;

    FlowTables(Collection<Level> levels) {
        this.levels = levels.stream().map(level -> new Row(level.configuration().name(), level.queueSet().snapshot()))
                .sorted(Comparator.comparing(Row::name)).toList();
    }

    String levels() {
        TextTable table = new TextTable(List.of("PriorityLevelName", "ActiveQueues", "IsIdle", "IsQuiescing",
                "WaitingRequests", "ExecutingRequests", "DispatchedRequests", "RejectedRequests", "TimedoutRequests",
                "CancelledRequests"));
        for (Row row : levels) {
            Snapshot level = row.level;
            long waiting = level.requests().stream().filter(request -> request.place() >= 0).count();
            long executing = level.requests().size() - waiting;
            long active = level.queues().stream().filter(queue -> queue.waiting() > 0).count();
            List<String> values = new ArrayList<>(List.of(row.name, text(active),
                    Boolean.toString(level.requests().isEmpty()), "false", text(waiting), text(executing)));
            level.outcomes().forEach(count -> values.add(text(count)));
            table.add(values);
        }
        return table.toString();
    }

    String queues() {
        TextTable table = new TextTable(List.of("PriorityLevelName", "Index", "PendingRequests", "ExecutingRequests",
                "SeatsInUse", "NextDispatchR", "InitialSeatsSum", "MaxSeatsSum", "TotalWorkSum"));
        for (Row row : levels) {
            int index = 0;
            for (PriorityLevel.QueueState queue : row.level.queues()) {
                table.add(List.of(row.name, text(index++), text(queue.waiting()), text(queue.executing()),
                        text(queue.executingSeats()), seatSeconds(queue.due()), text(queue.waitingSeats()),
                        text(queue.waitingSeats()), seatSeconds(queue.waitingWork())));
            }
        }
        return table.toString();
    }

    /** @param now the time at which the snapshots were taken */
    String requests(Instant now, boolean withDetails) {
        List<String> names = new ArrayList<>(REQUEST);
        names.addAll(withDetails ? DETAILS : List.of());
        TextTable table = new TextTable(names);
        for (Row row : levels) {
            for (PriorityLevel.RequestState one : row.level.requests()) {
                Attributes request = one.request();
                List<String> values = new ArrayList<>(List.of(row.name, one.schema().name(), text(one.queue()),
                        text(one.place()), one.schema().distinguisher(request), time(now.minusNanos(one.ageNanos())),
                        text(one.seats()), "0", "0s",
                        one.place() >= 0 ? NEVER : time(now.minusNanos(one.servedNanos()))));
                if (withDetails) {
                    String version = request.group().isEmpty()
                            ? request.version()
                            : request.group() + "/" + request.version();
                    values.addAll(List.of(request.user().name(), request.verb(), path(request, version),
                            request.namespace(), request.name(), version, request.resource(), request.subresource()));
                }
                table.add(values);
            }
        }
        return table.toString();
    }

    private static String path(Attributes request, String version) {
        if (!request.isResource()) {
            return request.path();
        }
        StringBuilder path = new StringBuilder(request.group().isEmpty() ? "/api/" : "/apis/").append(version);
        if (!request.namespace().isEmpty() && !request.resource().equals("namespaces")) {
            path.append("/namespaces/").append(request.namespace());
        }
        for (String part : List.of(request.resource(), request.name(), request.subresource())) {
            path.append(part.isEmpty() ? "" : "/").append(part);
        }
        return path.toString();
    }

    private static String text(long number) {
        return Long.toString(number);
    }

    private static String time(Instant time) {
        return TIME.format(time).replaceFirst("\\.?0*$", "") + "Z";
    }

    /** Formats seat-nanoseconds as seat-seconds. */
    private static String seatSeconds(double nanos) {
        return String.format(Locale.ROOT, "%.8fss", nanos / 1e9);
    }
}
