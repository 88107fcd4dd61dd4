package io.myriad.apiserver.kind.core.pod;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ImageReferenceTest {
    private static final String DIGEST = "@sha256:" + "0123456789abcdef".repeat(4);

    @ParameterizedTest
    @CsvSource({"nginx, Always", "nginx:latest, Always", "nginx:1.27, IfNotPresent", "nginx@, IfNotPresent",
            "nginx:latest@, Always", "nginx:1.27@, IfNotPresent", "<your-image>, IfNotPresent",
            "registry.example.com/Shop/Web, IfNotPresent", "registry.example.com:5000/shop/web, Always",
            "Registry.example.com/shop/web:latest, Always", "localhost/web, Always", "'', IfNotPresent",
            "nginx:, IfNotPresent"})
    void pullsTheTagLatestAlways(String image, String policy) {
        String whole = image.endsWith("@") ? image.substring(0, image.length() - 1) + DIGEST : image;
        assertThat(ImageReference.pullPolicy(whole)).isEqualTo(policy);
    }
}
