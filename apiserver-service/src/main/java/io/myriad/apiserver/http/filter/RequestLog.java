package io.myriad.apiserver.http.filter;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

import io.netty.handler.codec.http.HttpResponseStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.Stages.Stage;
import io.myriad.process.LogMarkers;

/** Logs requests that were slow or failed with a server error. The query is omitted, as it may contain secrets. */
final class RequestLog {
    private static final Logger log = LoggerFactory.getLogger(RequestLog.class);
    private static final long SLOW_MILLIS = 1000;

    private RequestLog() {}

    static void report(HttpCall call, RequestInfo info, String auditId, int verbosity) {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - call.startNanos());
        boolean full = call.status() == HttpResponseStatus.INSUFFICIENT_STORAGE.code(); // as for every Event of a burst
        boolean wanted = (call.status() >= 500 && !full) || verbosity >= 6 || (verbosity >= 4 && call.status() >= 400);
        if (!wanted && !full && (millis < SLOW_MILLIS || info.verb().equals("watch"))) {
            return;
        }
        LoggingEventBuilder line = (wanted ? log.atInfo() : log.atInfo().addMarker(LogMarkers.MAY_FLOOD))
                .addKeyValue("user", call.context().user()).addKeyValue("auditID", auditId);
        long rest = millis;
        for (Stage stage : Stage.values()) {
            long spent = TimeUnit.NANOSECONDS.toMillis(call.stages().nanos(stage));
            line = line.addKeyValue(stage.name().toLowerCase(Locale.ROOT) + "Ms", spent);
            rest -= spent;
        }
        line.addKeyValue("otherMs", Math.max(0, rest)).log("{} {} {} in {} ms from {}", call.method(), call.path(),
                call.status(), millis, call.remoteAddress());
    }
}
