package io.myriad.api.zpages;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.myriad.api.StatusException;
import io.myriad.api.version.Features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The pages as kube-apiserver v1.37.2 serves them. */
class DebugPagesTest {
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");

    private final DebugPages pages = new DebugPages("kube-scheduler", Features.LATEST, START,
            InstantSource.fixed(START.plusSeconds(3_723)), () -> Map.of("v", "0"),
            () -> List.of("/", "/api/v1", "/healthz", "/healthz/ping", "/metrics", "/openapi/v3"));

    @Test
    void peopleGetText() {
        for (String accept : List.of("", "*/*", "application/json, */*", "text/plain", "text/*;q=0.5")) {
            DebugPages.Page page = pages.find("/statusz", accept);
            assertThat(page.type()).as(accept).isEqualTo("text/plain; charset=utf-8");
            assertThat(page.text()).startsWith("\nkube-scheduler statusz\nWarning: ")
                    .contains("\n\nStarted: Fri Jan  2 ", "\nUp: 1 hr 02 min 03 sec\n", "\nBinary version: 1.37",
                            "\nPaths: /healthz /metrics\n");
        }
        assertThat(pages.find("/flagz", "").text()).startsWith("\nkube-scheduler flagz\nWarning: ")
                .endsWith("\nv: 0\n");
    }

    @Test
    void programsNameTheKindThatTheyWant() {
        DebugPages.Page status = pages.find("/statusz", "application/json;as=Statusz;v=v1beta1;g=config.k8s.io");
        assertThat(status.type()).isEqualTo("application/json;g=config.k8s.io;v=v1beta1;as=Statusz");
        assertThat(status.warning()).isEmpty();
        assertThat(status.text()).contains("\"apiVersion\": \"config.k8s.io/v1beta1\"",
                "\"startTime\": \"2026-01-02T03:04:05Z\"", "\"uptimeSeconds\": 3723");
        DebugPages.Page flags = pages.find("/flagz", "application/yaml;as=Flagz;v=v1alpha1;g=config.k8s.io");
        assertThat(flags.text()).isEqualTo("""
                apiVersion: config.k8s.io/v1alpha1
                flags:
                  v: '0'
                kind: Flagz
                metadata:
                  name: kube-scheduler
                """);
        assertThat(flags.warning()).startsWith("299 - ");
    }

    @Test
    void otherFormsAreNotThere() {
        for (String accept : List.of("application/json", "application/json;as=Flagz;v=v1beta1;g=config.k8s.io",
                "application/json;as=Statusz;v=v2;g=config.k8s.io", "application/vnd.kubernetes.protobuf")) {
            assertThatThrownBy(() -> pages.find("/statusz", accept)).as(accept).isInstanceOf(StatusException.class)
                    .hasMessageContaining("only the following media types are accepted: application/json");
        }
    }
}
