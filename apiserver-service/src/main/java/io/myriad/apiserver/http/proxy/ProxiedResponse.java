package io.myriad.apiserver.http.proxy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

import io.netty.handler.codec.http.HttpHeaders;

import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.stream.ChunkedBody;
import io.myriad.apiserver.http.stream.ResponseMemory;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.proxy.BackendResponse;
import io.myriad.apiserver.proxy.Exchange;
import io.myriad.apiserver.proxy.HopByHopHeaders;
import io.myriad.apiserver.proxy.ProxiedLinks;

/** Sends the response of a backend to the client as it arrives. */
public final class ProxiedResponse {
    /** CORS headers are dropped, or a backend could open the API server's origin to scripts of other sites. */
    private static final List<String> CORS = List.of("Access-Control-Allow-Credentials", "Access-Control-Allow-Headers",
            "Access-Control-Allow-Methods", "Access-Control-Allow-Origin");
    /** Links beyond this offset in a page are not rewritten. */
    private static final int MAX_PAGE_BYTES = 8 << 20;
    private static final int BUFFER_BYTES = 16 << 10;

    private ProxiedResponse() {}

    /** Sends status, headers and body. */
    public static void send(BackendResponse response, Exchange exchange, HttpCall call) throws IOException {
        send(response.status(), HopByHopHeaders.without(response.headers()), response.body(), response.contentLength(),
                exchange, call);
    }

    /** Sends the response with redirects and links in HTML rewritten, so that they lead through the proxy. */
    static void send(BackendResponse response, Exchange exchange, HttpCall call, ProxiedLinks links)
            throws IOException {
        HttpHeaders headers = HopByHopHeaders.without(response.headers());
        String location = headers.get("Location");
        String encoding = headers.get("Content-Encoding", "");
        if (location != null) {
            headers.set("Location", links.link(location));
        } else if (hasBody(response.status(), call) && List.of("", "gzip", "deflate").contains(encoding)
                && headers.get("Content-Type", "").split(";", 2)[0].strip().equals("text/html")) {
            send(response.status(), headers.remove("Content-Encoding"),
                    page(response.body(), encoding, links, call.memory()), -1,
                    exchange, call);
            return;
        }
        send(response.status(), headers, response.body(), response.contentLength(), exchange, call);
    }

    private static InputStream page(InputStream encoded, String encoding, ProxiedLinks links, ResponseMemory memory)
            throws IOException {
        InputStream body = switch (encoding) {
            case "gzip" -> new GZIPInputStream(encoded);
            case "deflate" -> new InflaterInputStream(encoded, new Inflater(true));
            default -> encoded;
        };
        memory.reserve(MAX_PAGE_BYTES);
        String html = new String(body.readNBytes(MAX_PAGE_BYTES), StandardCharsets.ISO_8859_1);
        byte[] page = links.page(html).getBytes(StandardCharsets.ISO_8859_1);
        memory.reserve((long) page.length + ChunkedBody.BUFFER_BYTES);
        return new SequenceInputStream(new ByteArrayInputStream(page), body);
    }

    private static boolean hasBody(int status, HttpCall call) {
        return status != 204 && status != 304 && !call.method().equals("HEAD");
    }

    private static void send(int status, HttpHeaders headers, InputStream body, long length, Exchange exchange,
            HttpCall call) throws IOException {
        CORS.forEach(headers::remove);
        headers.names().forEach(call.responseHeaders()::remove);
        call.responseHeaders().add(headers);
        if (hasBody(status, call) || call.method().equals("HEAD") && length >= 0) {
            stream(body, exchange, call.stream(status, length), call.memory());
        } else {
            call.respond(status, body.readAllBytes());
        }
    }

    /** Copies a body, and aborts the exchange if the client disconnects while the backend is idle. */
    static void stream(InputStream body, Exchange exchange, ResponseStream client, ResponseMemory memory)
            throws IOException {
        client.onClosed(exchange::abort);
        copy(body, client, memory, false);
    }

    /**
     * Copies until the end of the input. If the input is truncated, the client's response is aborted.
     *
     * @param upgraded whether the connection was upgraded to a protocol that signals its own end
     */
    static void copy(InputStream in, ResponseStream client, ResponseMemory memory, boolean upgraded)
            throws IOException {
        ChunkedBody body = new ChunkedBody(client, memory);
        try {
            // Flush the headers now: a watch or log may have no data yet.
            client.flush();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read = read(in, buffer, upgraded); read >= 0; read = read(in, buffer, upgraded)) {
                body.write(buffer, 0, read);
                if (in.available() == 0) {
                    body.flush();
                }
            }
            body.end();
        } catch (IOException | RuntimeException e) {
            body.abort();
            throw e;
        }
    }

    private static int read(InputStream in, byte[] buffer, boolean upgraded) throws IOException {
        try {
            return in.read(buffer);
        } catch (IOException e) {
            if (upgraded) {
                // Backends reset the connection if a client's ping arrives after their last message.
                return -1;
            }
            throw e;
        }
    }
}
