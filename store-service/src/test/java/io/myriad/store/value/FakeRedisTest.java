package io.myriad.store.value;

import java.io.IOException;
import java.util.UUID;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What other tests use in place of a server keeps the contract too. */
final class FakeRedisTest extends ExternalValuesContract {

    private static FakeRedis server;

    @BeforeAll
    static void start() throws IOException {
        server = FakeRedis.start();
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    /** The address belongs to another server now, or the server to another primary. */
    @Test
    void aReaderIsNotLeftAtAServerThatTakesNoWrites() throws IOException {
        try (ExternalValues values = create()) {
            values.put(1, 0, bytes("a"));
            values.flush();
            assertThat(values.get(1, 0)).isEqualTo(bytes("a"));
            int connections = server.opened();
            server.refuse("READONLY You can't write against a read only replica.");
            values.put(2, 0, bytes("b"));
            assertThatThrownBy(values::flush).isInstanceOf(ValueStoreUnavailableException.class);
            server.refuse("");
            assertThat(values.get(1, 0)).isEqualTo(bytes("a"));
            assertThat(server.opened()).as("the reader has a connection of its own").isEqualTo(connections + 1);
        }
    }

    /** Redis' own defaults among them. */
    @ParameterizedTest
    @CsvSource({"yes, always, ''", "yes, everysec, ''", "yes, no, appendfsync", "no, everysec, appendonly"})
    void settingsThatLoseValuesAreWarnedOf(String appendOnly, String force, String named) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(RedisHandshake.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            server.settings.put("appendonly", appendOnly);
            server.settings.put("appendfsync", force);
            create().close();
            assertThat(log.list).hasSize(named.isEmpty() ? 0 : 1)
                    .allMatch(each -> each.getFormattedMessage().contains("set " + named + " to"));
        } finally {
            logger.detachAppender(log);
        }
    }

    @Override
    ExternalValues create() throws IOException {
        UUID id = UUID.randomUUID();
        return RedisValues.open(ValueStoreOptions.parse(server.url()), new ValueNamespace(id, id),
                new ValueMetrics(new SimpleMeterRegistry()));
    }
}
