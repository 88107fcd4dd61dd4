package io.myriad.hollow.model;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The real kubelet v1.37.2 takes and refuses the same names. */
class ImageNameTest {
    @ParameterizedTest
    @ValueSource(strings = {"nginx", "nginx:1.29", "registry.k8s.io/pause:3.10", "localhost:5000/a/b__c:x_1",
            "example.com/app@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef",
            "[::1]:5000/app", "Registry/app", "a--b.c/d"})
    void takes(String image) {
        assertThat(ImageName.problem(image)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"nginx:, invalid reference format", "nginx:1:2, invalid reference format",
            "app:-x, invalid reference format", "a b, invalid reference format",
            "https://example.com/app, invalid reference format", "app@sha256:12, invalid reference format",
            "Nginx, invalid reference format: repository name (library/Nginx) must be lowercase",
            "example.com/My/App:1, invalid reference format: repository name (My/App) must be lowercase"})
    void refuses(String image, String problem) {
        assertThat(ImageName.problem(image)).isEqualTo("Failed to apply default image tag \"" + image
                + "\": couldn't parse image name \"" + image + "\": " + problem);
    }
}
