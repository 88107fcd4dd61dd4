package io.myriad.apiserver.proxy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

import io.myriad.api.value.Url;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** The input is the target of a client's request, the response of a backend, and a page with links. */
class ProxiedMessageFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        String text = new String(input, StandardCharsets.ISO_8859_1);
        RequestTarget target = RequestTarget.parse(text).after(2);
        assertThat(target.toString()).startsWith("/").doesNotStartWith("//").matches("[!-~&&[^#]]*");
        assertThat(String.valueOf(Url.unescape(target.path(), false)).split("/")).doesNotContain(".", "..");

        new ProxiedLinks("/prefix", List.of("host")).page(text);

        BackendResponse response = new BackendResponse(new ByteArrayInputStream(input), "GET");
        try {
            response.readHead();
            HopByHopHeaders.without(response.headers());
            long length = response.contentLength();
            int read = response.body().readAllBytes().length;
            // The client is told this length, so a body of another one would corrupt its connection.
            if (length >= 0 && !List.of(101, 204, 304).contains(response.status())) {
                assertThat(read).isEqualTo(length);
            }
        } catch (IOException malformed) {
            // The client gets an error, or a response that is visibly truncated.
        } finally {
            response.release();
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("/a%2fb//c/%2e%2E/..%2F../d e/?f={#}", "<a href='//host/a'><!-- --><script src=/b></script>",
                "<a " + "b ".repeat(30_000),
                "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\na",
                "HTTP/1.1 200 OK\r\nConnection: a\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n0\r\nA: b\r\n\r\n",
                "HTTP/1.1 101 Switching Protocols\r\nUpgrade: SPDY/3.1\r\n\r\nbytes", "HTTP/1.0 200 OK\r\n\r\nbytes",
                "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\na");
    }
}
