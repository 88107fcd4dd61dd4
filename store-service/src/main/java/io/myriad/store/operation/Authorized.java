package io.myriad.store.operation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.MalformedException;

/**
 * An operation with the user that proposed it, so that every member authorizes it at the same log index. Encoded as
 * auth revision (8 bytes), length of the name (4), the name in UTF-8, command number (1), payload; big-endian.
 */
public record Authorized(Caller caller, Command command, byte[] payload) {

    private static final int FIXED_BYTES = Long.BYTES + Integer.BYTES + 1;

    /** The payload of {@link Command#AUTHORIZED}. */
    public byte[] toBytes() {
        byte[] name = caller.name().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(FIXED_BYTES + name.length + payload.length).putLong(caller.authRevision())
                .putInt(name.length).put(name).put(command.number()).put(payload).array();
    }

    public static Authorized read(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        long revision = buffer.getLong();
        int length = buffer.getInt();
        if (length < 0 || length >= buffer.remaining()) {
            throw new MalformedException("user name of " + length + " bytes exceeds the request");
        }
        byte[] name = new byte[length];
        buffer.get(name);
        Command command = Command.of(buffer.get());
        byte[] payload = new byte[buffer.remaining()];
        buffer.get(payload);
        return new Authorized(new Caller(new String(name, StandardCharsets.UTF_8), revision), command, payload);
    }

    /** Returns the wrapped key operation, decoding the payload unless {@code decoded} is given. */
    public Operation operation(@Nullable Operation decoded) {
        return decoded != null ? decoded : OperationDecoder.operation(command, payload);
    }
}
