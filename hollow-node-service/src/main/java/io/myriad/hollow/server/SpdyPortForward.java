package io.myriad.hollow.server;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

import io.netty.channel.Channel;
import io.netty.handler.codec.spdy.SpdyHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Port forwarding over SPDY. For each connection the client opens two streams with the same request ID: an error
 * stream, which stays empty, and then a data stream.
 */
final class SpdyPortForward extends SpdyStreams {
    static final String PROTOCOL = "portforward.k8s.io";

    private final Function<String, PodPage> pages;
    private final Map<String, Integer> errorStreams = new HashMap<>();

    /** @param pages returns the responder for a port */
    SpdyPortForward(Channel channel, Function<String, PodPage> pages) {
        super(channel);
        this.pages = pages;
    }

    @Override
    @Nullable
    Receiver opened(int stream, SpdyHeaders headers) {
        String request = headers.getAsString("requestid") + "/" + headers.getAsString("port");
        if ("error".equals(headers.getAsString("streamtype"))) {
            return errorStreams.size() < STREAMS_MAX && errorStreams.putIfAbsent(request, stream) == null
                    ? Receiver.NONE
                    : null;
        }
        Integer errors = errorStreams.remove(request);
        return errors == null
                ? null
                : new Connection(stream, errors,
                        pages.apply(String.valueOf(headers.getAsString("port"))));
    }

    private final class Connection implements Receiver {
        private final int data;
        private final int errors;
        private final PodPage.Connection pod;
        private boolean finished;

        Connection(int data, int errors, PodPage page) {
            this.data = data;
            this.errors = errors;
            this.pod = page.new Connection();
        }

        @Override
        public void received(byte[] bytes) {
            byte[] answer = pod.answer(bytes);
            if (answer.length > 0) {
                send(data, answer);
            }
            if (pod.isClosed()) {
                ended();
            }
        }

        @Override
        public void ended() {
            if (!finished) {
                finished = true;
                pod.close();
                finish(data);
                finish(errors);
            }
        }
    }
}
