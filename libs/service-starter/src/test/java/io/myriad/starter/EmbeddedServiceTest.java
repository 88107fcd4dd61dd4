package io.myriad.starter;

import java.io.UncheckedIOException;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import io.myriad.starter.example.ExampleApplication;
import io.myriad.starter.example.ExampleApplication.ExampleFlags;
import io.myriad.starter.example.ExampleApplication.ExampleService;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class EmbeddedServiceTest {
    private final EmbeddedService embedded = EmbeddedService.prepare(new ExampleFlags(),
            ExampleApplication.Wiring.class);
    private final ExampleService service = embedded.context().getBean(ExampleService.class);

    @Test
    void startsOnRequestAndStopsOnce() {
        assertThat(service.events).isEmpty();
        embedded.start().close();
        embedded.close();
        assertThat(service.events).containsExactly("start", "stop");
    }

    @Test
    void warnsOfFeatureGatesWithoutEffect() {
        Logger logger = (Logger) LoggerFactory.getLogger(ServiceConfiguration.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        logger.addAppender(logged);
        try {
            EmbeddedService.prepare(new ExampleFlags(), ExampleApplication.Wiring.class,
                    "--feature-gates=HPAScaleToZero=true,NativeHistograms=true").close();
        } finally {
            logger.detachAppender(logged);
        }

        assertThat(logged.list).extracting(Object::toString).containsExactly(
                "[WARN] --feature-gates: the feature gate NativeHistograms has no effect: Myriad lacks this feature");
    }

    @Test
    void closesAServiceThatWasNeverStarted() {
        embedded.close();
        assertThat(service.events).containsExactly("stop");
    }

    @Test
    void closesAServiceThatFailsToStart() {
        service.failsToStart = true;
        assertThatThrownBy(embedded::start).isInstanceOf(UncheckedIOException.class).hasMessage("no such file");
        assertThat(service.events).containsExactly("start", "stop");
    }
}
