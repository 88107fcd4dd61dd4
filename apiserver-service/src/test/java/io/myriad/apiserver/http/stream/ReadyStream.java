package io.myriad.apiserver.http.stream;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;

/** A stream whose client takes everything at once. Tests override what they look at. */
public class ReadyStream implements ResponseStream {
    private final EventLoop loop;

    public ReadyStream(EventLoop loop) {
        this.loop = loop;
    }

    @Override
    public EventLoop loop() {
        return loop;
    }

    @Override
    public boolean writable() {
        return true;
    }

    @Override
    public boolean closed() {
        return false;
    }

    @Override
    public boolean preservesMessageBoundaries() {
        return false;
    }

    @Override
    public void write(ByteBuf data) {
        data.release();
    }

    @Override
    public void write(ByteBuf data, Runnable done) {
        write(data);
        done.run();
    }

    @Override
    public void flush() {}

    @Override
    public void end() {}

    @Override
    public void abort() {}

    @Override
    public Object connection() {
        return this;
    }

    @Override
    public void onWritable(Runnable action) {}

    @Override
    public void onClosed(Runnable action) {}
}
