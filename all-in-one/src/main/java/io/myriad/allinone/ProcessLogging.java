package io.myriad.allinone;

import java.util.List;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.logging.logback.StructuredLogEncoder;
import org.springframework.core.env.Environment;

import io.myriad.starter.flags.ServiceFlags;

/** Applies the logging flags of each service to the one logging system of the process. */
final class ProcessLogging {
    private static final String FORMAT = "logging.structured.format.console";

    private final Environment process;
    private final LoggingSystem system = LoggingSystem.get(ProcessLogging.class.getClassLoader());

    ProcessLogging(Environment process) {
        this.process = process;
    }

    /**
     * Sets the levels of a service's loggers. A structured format applies to all services until the process exits.
     *
     * @return restores the levels
     */
    Runnable apply(ServiceFlags flags, Environment service) {
        String format = service.getProperty(FORMAT, "");
        if (!format.isEmpty() && !format.equals(process.getProperty(FORMAT))) {
            useFormat(format);
        }
        List<String> changed = flags.loggers().stream()
                .filter(logger -> level(service, logger) != level(process, logger))
                .toList();
        changed.forEach(logger -> system.setLogLevel(logger, level(service, logger)));
        return () -> changed.forEach(logger -> system.setLogLevel(logger, level(process, logger)));
    }

    private static @Nullable LogLevel level(Environment environment, String logger) {
        return Binder.get(environment).bind("logging.level." + logger, LogLevel.class).orElse(null);
    }

    private static void useFormat(String format) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && context.getLogger(Logger.ROOT_LOGGER_NAME)
                        .getAppender("CONSOLE") instanceof OutputStreamAppender<ILoggingEvent> console) {
            StructuredLogEncoder encoder = new StructuredLogEncoder();
            encoder.setContext(context);
            encoder.setFormat(format);
            encoder.start();
            console.setEncoder(encoder);
        }
    }
}
