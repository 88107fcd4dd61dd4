package io.myriad.starter;

import java.io.UncheckedIOException;

import org.junit.jupiter.api.Test;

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
