package io.myriad.apiserver.http.call;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;

import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.api.version.KubernetesVersion;

import static org.assertj.core.api.Assertions.assertThat;

class DeprecationsTest {
    /** What the real server v1.37.2 warns of when a list is read, with all versions enabled. */
    private static Set<String> recorded() throws IOException {
        try (InputStream in = DeprecationsTest.class.getResourceAsStream("deprecations.txt")) {
            return new TreeSet<>(new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
        }
    }

    @Test
    void theSameResourcesAreDeprecatedAsUpstream() throws IOException {
        Set<String> texts = new TreeSet<>();
        for (Resource resource : Schema.builtin().resources()) {
            String text = Deprecations.text(resource, KubernetesVersion.LATEST);
            if (text != null) {
                texts.add(resource.name().apiVersion() + "/" + resource.name().resource() + " " + text);
            }
        }
        assertThat(texts).isEqualTo(recorded());
    }
}
