package io.myriad.starter.logging;

import java.math.BigDecimal;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.json.JsonWriter;
import org.springframework.boot.logging.structured.JsonWriterStructuredLogFormatter;
import org.springframework.boot.logging.structured.StructuredLoggingJsonMembersCustomizer;

import io.myriad.files.UrlPasswords;

/** The structured log format of {@code --logging-format=json}, with the field names of Kubernetes' components. */
public final class KubernetesLogFormatter extends JsonWriterStructuredLogFormatter<ILoggingEvent> {
    private static final int DEBUG_VERBOSITY = 4;

    public KubernetesLogFormatter(ThrowableProxyConverter stackTraces,
            @Nullable StructuredLoggingJsonMembersCustomizer<?> customizer) {
        super(members -> describe(members, stackTraces), customizer);
    }

    private static void describe(JsonWriter.Members<ILoggingEvent> members, ThrowableProxyConverter stackTraces) {
        // Milliseconds since the epoch, with microseconds as the fraction.
        members.add("ts",
                event -> BigDecimal.valueOf(event.getTimeStamp() * 1000 + event.getNanoseconds() / 1000 % 1000, 3));
        members.applyingValueProcessor(JsonWriter.ValueProcessor.of(String.class, UrlPasswords::mask));
        members.add("caller", ILoggingEvent::getLoggerName);
        members.add("msg", ILoggingEvent::getFormattedMessage);
        members.add("err", event -> event).when(KubernetesLogFormatter::isError).as(
                event -> event.getThrowableProxy() == null ? event.getFormattedMessage() : stackTraces.convert(event));
        members.add("v", event -> event).whenNot(KubernetesLogFormatter::isError)
                .as(event -> event.getLevel().isGreaterOrEqual(Level.INFO) ? 0 : DEBUG_VERBOSITY);
    }

    private static boolean isError(@Nullable ILoggingEvent event) {
        return event != null && event.getLevel().isGreaterOrEqual(Level.ERROR);
    }
}
