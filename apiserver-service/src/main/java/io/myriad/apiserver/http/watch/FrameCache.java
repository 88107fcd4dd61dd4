package io.myriad.apiserver.http.watch;

import java.util.Arrays;
import java.util.function.Consumer;

import io.netty.util.concurrent.FastThreadLocal;
import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.apiserver.http.encoding.OutputFormat;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.WatchCursor.EventType;

/**
 * A per-event-loop cache of recently encoded watch events. Watches that wait for the same event are served one after
 * the other, so an event for a thousand of them is encoded twice per loop and then copied.
 */
final class FrameCache {
    /** The encoding parameters that watches must have in common to share a frame. */
    record Form(ServedResource resource, OutputFormat format, boolean delimited) {
        private boolean isSame(Form other) {
            return resource == other.resource && delimited == other.delimited && format.equals(other.format);
        }
    }

    /** @param bytes null until a second watch needs the frame, since initial events are rarely shared */
    private record Frame(CachedObject object, EventType type, Form form, byte @Nullable [] bytes) {}

    private static final int SIZE = 16;
    private static final int MAX_FRAME_BYTES = 64 << 10;
    private static final FastThreadLocal<FrameCache> OF_LOOP = new FastThreadLocal<>() {
        @Override
        protected FrameCache initialValue() {
            return new FrameCache();
        }
    };

    private final @Nullable Frame[] frames = new Frame[SIZE];

    private FrameCache() {}

    /** Returns the cache of the current event loop. */
    static FrameCache ofLoop() {
        return OF_LOOP.get();
    }

    /** Appends the frame of an event, encoding it unless it is cached. */
    void append(CachedObject object, EventType type, Form form, ByteArraySink out, Consumer<ByteArraySink> encoder) {
        int place = (int) object.resourceVersion() & SIZE - 1;
        Frame recent = frames[place];
        boolean again = false;
        if (recent != null && recent.object == object && recent.type == type && recent.form.isSame(form)) {
            byte[] bytes = recent.bytes;
            if (bytes != null) {
                out.write(bytes, 0, bytes.length);
                return;
            }
            again = true;
        }
        int start = out.size();
        encoder.accept(out);
        int length = out.size() - start;
        if (length <= MAX_FRAME_BYTES) {
            frames[place] = new Frame(object, type, form,
                    again ? Arrays.copyOfRange(out.array(), start, start + length) : null);
        }
    }
}
