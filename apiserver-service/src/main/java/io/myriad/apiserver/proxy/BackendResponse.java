package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/** The response of a backend, which is read as it arrives. It is valid until its {@link Exchange} is closed. */
public final class BackendResponse {
    /** The status of a response that switches protocols. */
    public static final int SWITCHING_PROTOCOLS = 101;

    private static final int MAX_HEAD_BYTES = 64 << 10;
    /** Responses such as 100 Continue that are skipped before the final one. */
    private static final int MAX_INTERIM_RESPONSES = 5;

    private final InputStream in;
    private final BlockingCodec decoder;
    private @Nullable HttpResponse head;
    private ByteBuf piece = Unpooled.EMPTY_BUFFER;
    private boolean complete;

    BackendResponse(InputStream in, String method) {
        this.in = in;
        this.decoder = new BlockingCodec(
                new HttpResponseDecoder(new HttpDecoderConfig().setMaxHeaderSize(MAX_HEAD_BYTES)) {
                    @Override
                    protected boolean isContentAlwaysEmpty(HttpMessage message) {
                        return method.equals("HEAD") || super.isContentAlwaysEmpty(message);
                    }
                });
    }

    void readHead() throws IOException {
        for (int interim = 0; interim <= MAX_INTERIM_RESPONSES;) {
            Object message = next();
            if (message == null) {
                // Clients see this text in a Status, where kube-apiserver reports Go's io.EOF.
                throw new IOException("EOF");
            }
            ReferenceCountUtil.release(message);
            if (message instanceof HttpResponse response) {
                int code = response.status().code();
                if (code < 100 || code > 999) {
                    throw new IOException("malformed HTTP status code " + code);
                }
                if (code >= 200 || code == SWITCHING_PROTOCOLS) {
                    head = response;
                    return;
                }
                interim++;
            }
        }
        throw new IOException("too many 1xx informational responses");
    }

    private @Nullable Object next() throws IOException {
        Object message = decoder.decode(in);
        if (message instanceof HttpObject part && part.decoderResult().isFailure()) {
            ReferenceCountUtil.release(message);
            throw new IOException("malformed HTTP response: " + part.decoderResult().cause().getMessage());
        }
        return message;
    }

    public int status() {
        return Objects.requireNonNull(head).status().code();
    }

    public HttpHeaders headers() {
        return Objects.requireNonNull(head).headers();
    }

    /** Returns the Content-Length, or -1. */
    public long contentLength() {
        HttpResponse response = Objects.requireNonNull(head);
        try {
            return HttpUtil.isTransferEncodingChunked(response) ? -1 : HttpUtil.getContentLength(response, -1L);
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /**
     * Returns the body, or after a switch of protocols everything that the backend sends. A truncated body is an error.
     */
    public InputStream body() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return fill() ? piece.readUnsignedByte() : -1;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                if (length == 0) {
                    return 0;
                }
                if (!fill()) {
                    return -1;
                }
                int taken = Math.min(length, piece.readableBytes());
                piece.readBytes(into, offset, taken);
                return taken;
            }

            @Override
            public int available() throws IOException {
                while (!piece.isReadable() && !complete && decoder.hasDecoded()) {
                    nextPiece();
                }
                return piece.readableBytes();
            }
        };
    }

    private boolean fill() throws IOException {
        while (!piece.isReadable() && !complete) {
            nextPiece();
        }
        return piece.isReadable();
    }

    private void nextPiece() throws IOException {
        boolean upgraded = status() == SWITCHING_PROTOCOLS;
        piece.release();
        piece = Unpooled.EMPTY_BUFFER;
        Object message = next();
        if (message instanceof ByteBuf bytes) {
            piece = bytes;
        } else if (message instanceof HttpContent content) {
            piece = content.content();
            complete = !upgraded && content instanceof LastHttpContent;
        } else if (message == null && upgraded) {
            complete = true;
        } else {
            throw new IOException("unexpected EOF");
        }
    }

    /** Whether the backend has sent anything. */
    boolean hasBegun() {
        return decoder.hasReceived();
    }

    /** Whether the connection can be reused for another request. */
    boolean allowsReuse() {
        return complete && head != null && status() != SWITCHING_PROTOCOLS && HttpUtil.isKeepAlive(head)
                && !decoder.hasDecoded();
    }

    void release() {
        piece.release();
        piece = Unpooled.EMPTY_BUFFER;
        decoder.close();
    }
}
