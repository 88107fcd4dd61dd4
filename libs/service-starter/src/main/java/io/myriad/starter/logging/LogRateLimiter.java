package io.myriad.starter.logging;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

import io.myriad.api.cache.Caches;
import io.myriad.process.LogMarkers;

/**
 * Limits repeated log messages of libraries, and those that services mark as {@link LogMarkers#MAY_FLOOD}:
 * {@value #LINES} lines per message pattern within {@value #WINDOW_SECONDS} seconds. The number of suppressed lines is
 * logged with the next one. The Raft library, for example, reports an unreachable member forty times a second.
 * Thread-safe.
 */
public final class LogRateLimiter extends TurboFilter {
    static final int LINES = 3;
    static final int WINDOW_SECONDS = 10;
    /** The number of message patterns that are tracked. */
    private static final int MESSAGES_MAX = 1_000;
    private static final String OWN = "io.myriad";

    private final LongSupplier nanoTime;
    private final Cache<String, Window> windows = Caches.withMaximumSize(MESSAGES_MAX);

    private static final class Window {
        private long startNanos;
        private int lines;

        Window(long startNanos) {
            this.startNanos = startNanos;
        }

        /**
         * Counts a message. Returns -1 to suppress it, or else the number suppressed in the window that it ends,
         * usually 0.
         */
        synchronized int line(long now) {
            if (now - startNanos < TimeUnit.SECONDS.toNanos(WINDOW_SECONDS)) {
                return ++lines > LINES ? -1 : 0;
            }
            int leftOut = Math.max(0, lines - LINES);
            startNanos = now;
            lines = 1;
            return leftOut;
        }
    }

    LogRateLimiter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Adds the filter to the logging system of the process, unless it is there already. */
    public static void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && context.getTurboFilterList().stream().noneMatch(LogRateLimiter.class::isInstance)) {
            LogRateLimiter limiter = new LogRateLimiter(System::nanoTime);
            limiter.setContext(context);
            limiter.start();
            context.addTurboFilter(limiter);
        }
    }

    @Override
    public FilterReply decide(@Nullable Marker marker, Logger logger, Level level, @Nullable String format,
            Object @Nullable [] values, @Nullable Throwable failure) {
        String name = logger.getName();
        boolean limited = !name.startsWith(OWN) || marker == LogMarkers.MAY_FLOOD;
        if (format == null || !limited || !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            return FilterReply.NEUTRAL;
        }
        long now = nanoTime.getAsLong();
        int leftOut = windows.get(name + ' ' + format, absent -> new Window(now)).line(now);
        if (leftOut > 0) {
            logger.getLoggerContext().getLogger(LogRateLimiter.class)
                    .warn("Suppressed {} messages like the next one", leftOut);
        }
        return leftOut < 0 ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
