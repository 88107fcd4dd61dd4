package io.myriad.hollow.server;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.spdy.SpdyHeaders;
import org.jspecify.annotations.Nullable;

/**
 * The streams of a remote command over SPDY. The client opens one SPDY stream for each, and the command starts once all
 * are open.
 */
final class SpdyCommand extends SpdyStreams implements CommandClient {
    static final String PROTOCOL = "v4.channel.k8s.io";
    private static final int LINGER_SECONDS = 10;

    private final Set<CommandStream> wanted;
    private final Consumer<CommandClient> program;
    private final ClientInput input;
    private final Map<CommandStream, Integer> streams = new EnumMap<>(CommandStream.class);

    /**
     * @param wanted the streams that the client has requested
     * @param program starts the command on another thread
     */
    SpdyCommand(Channel channel, Set<CommandStream> wanted, ClientInput input, Consumer<CommandClient> program) {
        super(channel);
        this.wanted = wanted;
        this.program = program;
        this.input = input;
    }

    @Override
    @Nullable
    Receiver opened(int stream, SpdyHeaders headers) {
        CommandStream type;
        try {
            type = CommandStream.valueOf(
                    String.valueOf(headers.getAsString("streamtype")).toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            return null;
        }
        synchronized (streams) {
            if (streams.putIfAbsent(type, stream) != null) {
                return null;
            }
        }
        if (streams.keySet().containsAll(wanted) && wanted.contains(type)) {
            program.accept(this);
        }
        return type == CommandStream.STDIN ? new Receiver() {
            @Override
            public void received(byte[] bytes) {
                input.add(bytes);
            }

            @Override
            public void ended() {
                input.end();
            }
        } : Receiver.NONE;
    }

    @Override
    public Channel channel() {
        return channel;
    }

    @Override
    public ChannelFuture send(CommandStream stream, byte[] bytes) {
        Integer number;
        synchronized (streams) {
            number = streams.get(stream);
        }
        return number == null ? channel.newSucceededFuture() : send(number, bytes);
    }

    @Override
    public void probe() {
        send(CommandStream.ERROR, new byte[0]).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    @Override
    public void end() {
        synchronized (streams) {
            streams.values().forEach(this::finish);
        }
        // The client closes the connection after reading all streams to the end; this is the fallback.
        channel.eventLoop().schedule(() -> channel.close(), LINGER_SECONDS, TimeUnit.SECONDS);
    }
}
