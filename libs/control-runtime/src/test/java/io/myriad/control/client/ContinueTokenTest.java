package io.myriad.control.client;

import java.util.Arrays;

import org.junit.jupiter.api.Test;

import io.myriad.api.codec.Envelope;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class ContinueTokenTest {
    /** A list whose metadata has the resource version "7" and the token "next", followed by the room for its items. */
    private static final byte[] LIST = Envelope.wrap("v1", "PodList",
            Arrays.copyOf(new byte[]{10, 9, 18, 1, '7', 26, 4, 'n', 'e', 'x', 't'}, 100_000));

    private static String token(String contentType, byte[] body) {
        return ListPage.continueTokenOf(new ApiResponse(200, contentType, body));
    }

    @Test
    void theBeginningOfAProtobufListSuffices() {
        assertThat(token(ApiRequest.PROTOBUF, Arrays.copyOf(LIST, 64))).isEqualTo("next");
    }

    @Test
    void truncatedMetadataIsNotTheLastPage() {
        for (int length = 0; length < 34; length++) {
            byte[] head = Arrays.copyOf(LIST, length);
            assertThatThrownBy(() -> token(ApiRequest.PROTOBUF, head)).isInstanceOf(TransportException.class);
        }
    }

    @Test
    void theMetadataOfAJsonListMayFollowItsItems() {
        assertThat(token(ApiRequest.JSON, """
                {"items": [{"metadata": {"continue": "no"}}], "metadata": {"continue": "next"}}""".getBytes(UTF_8)))
                .isEqualTo("next");
    }
}
