package io.myriad.store.server.rpc;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

import com.google.protobuf.MessageLite;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;

import io.myriad.store.grpc.MessageStream;
import io.myriad.store.wire.WireMessage;

/** gRPC marshallers that pass requests as byte arrays, and responses as {@link WireMessage}s without copying them. */
public final class Marshallers {

    public static final MethodDescriptor.Marshaller<byte[]> BYTES = new BytesMarshaller();
    static final MethodDescriptor.Marshaller<WireMessage> MESSAGES = new MessageMarshaller();

    private Marshallers() {}

    /** Encodes a generated protobuf message as a response. */
    public static WireMessage of(MessageLite message) {
        return WireMessage.of(message.toByteArray());
    }

    private static final class BytesMarshaller implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                if (!(stream instanceof KnownLength)) {
                    return stream.readAllBytes();
                }
                // The length is known: readAllBytes would allocate a buffer of 16 KiB for a request of 300 bytes.
                byte[] bytes = new byte[stream.available()];
                int read = stream.readNBytes(bytes, 0, bytes.length);
                if (read != bytes.length) {
                    throw new IOException("request truncated: " + read + " of " + bytes.length + " bytes");
                }
                return bytes;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final class MessageMarshaller implements MethodDescriptor.Marshaller<WireMessage> {
        @Override
        public InputStream stream(WireMessage message) {
            return new MessageStream(message);
        }

        @Override
        public WireMessage parse(InputStream stream) {
            return WireMessage.of(BYTES.parse(stream));
        }
    }
}
