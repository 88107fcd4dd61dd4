package io.myriad.control.client;

import java.net.HttpURLConnection;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/** Keeps only the beginning of an uncompressed protobuf list, which has its metadata. It keeps other responses whole. */
final class ListHeadReceiver extends BufferingReceiver {
    /** Far above the size of a continue token, which contains one key. */
    private static final int HEAD_BYTES = 16 << 10;

    @Override
    public long neededBytes(int status, Function<String, @Nullable String> fields) {
        return status == HttpURLConnection.HTTP_OK && ApiRequest.PROTOBUF.equals(fields.apply("content-type"))
                && fields.apply("content-encoding") == null ? HEAD_BYTES : Long.MAX_VALUE;
    }
}
