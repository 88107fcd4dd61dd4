package io.myriad.apiserver.http.watch;

import org.junit.jupiter.api.Test;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.apiserver.http.encoding.OutputFormat;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.WatchCursor.EventType;

import static org.assertj.core.api.Assertions.assertThat;

class FrameCacheTest {
    private static final FrameCache.Form JSON = new FrameCache.Form(null, OutputFormat.JSON, true);
    private static final FrameCache.Form WEB_SOCKET = new FrameCache.Form(null, OutputFormat.JSON, false);

    private final CachedObject object = new CachedObject("shop", "web-0", new byte[0], 7);
    private final ByteArraySink out = new ByteArraySink();
    private int encoded;

    private void append(CachedObject of, EventType type, FrameCache.Form form) {
        FrameCache.ofLoop().append(of, type, form, out, sink -> sink.write('0' + encoded++));
    }

    @Test
    void keepsAnEventThatSeveralWatchesNeed() {
        out.write('>');
        for (int watch = 0; watch < 4; watch++) {
            append(object, EventType.ADDED, JSON);
        }
        assertThat(out.toByteArray()).asString().isEqualTo(">0111");
    }

    @Test
    void encodesWhatDiffers() {
        append(object, EventType.ADDED, JSON);
        append(object, EventType.MODIFIED, JSON);
        append(object, EventType.MODIFIED, WEB_SOCKET);
        append(new CachedObject("shop", "web-0", new byte[0], 7), EventType.MODIFIED, WEB_SOCKET);
        append(new CachedObject("shop", "web-0", new byte[0], 7 + 16), EventType.MODIFIED, WEB_SOCKET);
        assertThat(out.toByteArray()).asString().isEqualTo("01234");
    }
}
