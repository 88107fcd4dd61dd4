package io.myriad.apiserver.table;

import java.io.IOException;
import java.time.Instant;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.version.Features;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.apiserver.config.RecordedCase;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the tables of each version with those that {@code tests/upstream/record/tables} has recorded from its kube-apiserver. */
class VersionedTablesTest {
    static final List<KubernetesVersion> VERSIONS = KubernetesVersion.SUPPORTED;

    @ParameterizedTest
    @FieldSource("VERSIONS")
    void columnsAreUpstreams(KubernetesVersion version) throws IOException {
        TableColumns tables = new TableColumns(Features.of(version));

        assertThat(recorded(version, "columns")).hasSizeGreaterThan(50).allSatisfy(line -> assertThat(
                tables.columnsFor(kind(line)).definitions().stream()
                        .map(one -> one.name() + "|" + one.type() + "|" + one.format() + "|" + one.priority()))
                .containsExactlyElementsOf(line.path("columns").valueStream().map(JsonNode::stringValue).toList()));
    }

    @ParameterizedTest
    @FieldSource("VERSIONS")
    void cellsAreUpstreams(KubernetesVersion version) throws IOException {
        TableColumns tables = new TableColumns(Features.of(version));

        assertThat(recorded(version, "cells")).isNotEmpty().allSatisfy(line -> {
            List<ObjectView> objects = line.path("objects").valueStream().map(ObjectView::of).toList();
            Columns<?> single = tables.columnsFor(kind(line.path("objects").path(0)));
            Columns<?> columns = line.path("list").booleanValue()
                    ? single.forList(objects.stream(), Instant.MAX)
                    : single;
            assertThat(objects.stream().map(object -> row(columns, object))).as(line.path("path").stringValue())
                    .containsExactlyElementsOf(line.path("cells").valueStream().map(JsonNode::toString).toList());
        });
    }

    private static String row(Columns<?> columns, ObjectView object) {
        Instant now = Instant.parse(object.at("metadata").at("creationTimestamp").text()).plusSeconds(42);
        return JsonMapper.shared().writeValueAsString(columns.print(object, now).cells()).replace("\"42s\"",
                "\"<age>\"");
    }

    private static GroupVersionKind kind(JsonNode object) {
        return GroupVersionKind.of(object.path("apiVersion").stringValue(), object.path("kind").stringValue());
    }

    private static List<JsonNode> recorded(KubernetesVersion version, String field) throws IOException {
        return RecordedCase.resource(VersionedTablesTest.class, "/golden/tables/" + version + ".jsonl").lines()
                .map(JsonMapper.shared()::readTree).filter(line -> line.has(field)).toList();
    }
}
