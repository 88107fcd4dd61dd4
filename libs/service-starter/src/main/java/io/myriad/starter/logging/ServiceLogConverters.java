package io.myriad.starter.logging;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.pattern.CompositeConverter;

import io.myriad.files.ControlCharacters;
import io.myriad.files.UrlPasswords;

/** The conversion words that the default of {@code logging.pattern.console} uses. */
public final class ServiceLogConverters {
    private ServiceLogConverters() {}

    /** Registers them in code, since a {@code logback-spring.xml} would add a tenth of a second to each start. */
    public static void register() {
        PatternLayout.DEFAULT_CONVERTER_SUPPLIER_MAP.put("service", ServiceConverter::new);
        PatternLayout.DEFAULT_CONVERTER_SUPPLIER_MAP.put("escape", EscapeConverter::new);
    }

    /** {@code %service}: the service that an event belongs to. */
    private static final class ServiceConverter extends ClassicConverter {
        @Override
        public String convert(ILoggingEvent event) {
            return ServiceName.of(event.getLoggerName());
        }
    }

    /**
     * {@code %escape(...)}: escapes control characters and indents continuation lines, so that text from a client can
     * neither forge a log entry nor control the terminal. It also hides the passwords of URLs.
     */
    private static final class EscapeConverter extends CompositeConverter<ILoggingEvent> {
        @Override
        protected String transform(ILoggingEvent event, String text) {
            return ControlCharacters.escapeWithinLines(UrlPasswords.mask(text).stripTrailing().replace("\n", "\n\t"));
        }
    }
}
