package io.myriad.management;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Iterator;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.EncoderBase;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@link LogFormat#JSON}. */
final class JsonLog extends EncoderBase<ILoggingEvent> {
    private static final byte[] NONE = {};

    /** Makes the process write its log in this form. */
    static void install() {
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            return;
        }
        Iterator<Appender<ILoggingEvent>> appenders = context.getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders();
        while (appenders.hasNext()) {
            if (appenders.next() instanceof OutputStreamAppender<ILoggingEvent> console) {
                JsonLog encoder = new JsonLog();
                encoder.setContext(context);
                encoder.start();
                console.setEncoder(encoder);
            }
        }
    }

    @Override
    public byte[] headerBytes() {
        return NONE;
    }

    @Override
    public byte[] footerBytes() {
        return NONE;
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        // Milliseconds with microseconds behind the point, and no exponent.
        line.put("ts", BigDecimal.valueOf(event.getTimeStamp() * 1000 + event.getNanoseconds() / 1000 % 1000, 3));
        line.put("caller", event.getLoggerName());
        line.put("msg", event.getFormattedMessage());
        if (event.getLevel().isGreaterOrEqual(Level.ERROR)) {
            line.put("err", event.getThrowableProxy() == null
                    ? event.getFormattedMessage()
                    : ThrowableProxyUtil.asString(event.getThrowableProxy()));
        } else {
            line.put("v", event.getLevel().isGreaterOrEqual(Level.INFO) ? 0 : 4);
        }
        byte[] json = JsonMapper.shared().writeValueAsBytes(line);
        byte[] ended = Arrays.copyOf(json, json.length + 1);
        ended[json.length] = '\n';
        return ended;
    }
}
