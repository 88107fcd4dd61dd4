package io.myriad.apiserver.encryption;

import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;

/**
 * A client of a KMS v2 plugin ({@code v2.KeyManagementService}), which holds the key encryption key. Messages are
 * handled by field number; annotations are passed through unchanged.
 */
final class KmsPlugin {
    private static final MethodDescriptor.Marshaller<UnknownFieldSet> MARSHALLER = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(UnknownFieldSet message) {
            return message.toByteString().newInput();
        }

        @Override
        public UnknownFieldSet parse(InputStream stream) {
            try {
                return UnknownFieldSet.parseFrom(stream);
            } catch (IOException e) {
                throw Status.INTERNAL.withDescription("invalid protobuf response").withCause(e)
                        .asRuntimeException();
            }
        }
    };
    /** The field number of the key ID in both EncryptResponse and the stored EncryptedObject. */
    static final int KEY_ID = 2;

    private static final int FIRST = 1;
    private static final int UID = 2;
    private static final int HEALTH = 2;
    private static final int STATUS_KEY_ID = 3;
    private static final int ENCRYPT_ANNOTATIONS = 3;
    private static final int DECRYPT_KEY_ID = 3;
    private static final int DECRYPT_ANNOTATIONS = 4;

    private final String socket;
    private final Channel channel;
    private final Duration timeout;

    /**
     * A DEK source encrypted by the plugin.
     *
     * @param encrypted the ciphertext
     * @param keyId the ID of the plugin's key
     * @param annotations the map entries that must be passed back for decryption
     */
    record WrappedKey(ByteString encrypted, ByteString keyId, UnknownFieldSet.Field annotations) {}

    /** @param socket the plugin's socket address, for error messages */
    KmsPlugin(String socket, Channel channel, Duration timeout) {
        this.socket = socket;
        this.channel = channel;
        this.timeout = timeout;
    }

    /** Returns the ID of the key that the plugin currently encrypts with. */
    ByteString currentKeyId() throws GeneralSecurityException {
        UnknownFieldSet answer = call("Status", UnknownFieldSet.getDefaultInstance());
        String version = first(answer, FIRST).toStringUtf8();
        String health = first(answer, HEALTH).toStringUtf8();
        if (!version.equals("v2") && !version.equals("v2beta1")) {
            throw new GeneralSecurityException(
                    "KMS plugin at " + socket + " has API version \"" + version + "\", expected v2");
        }
        if (!health.equals("ok")) {
            throw new GeneralSecurityException("KMS plugin at " + socket + " is unhealthy: " + health);
        }
        return first(answer, STATUS_KEY_ID);
    }

    WrappedKey encrypt(byte[] key) throws GeneralSecurityException {
        UnknownFieldSet answer = call("Encrypt",
                fields().mergeField(FIRST, field(ByteString.copyFrom(key))).mergeField(UID, uid()).build());
        return new WrappedKey(first(answer, FIRST), first(answer, KEY_ID), answer.getField(ENCRYPT_ANNOTATIONS));
    }

    byte[] decrypt(WrappedKey key) throws GeneralSecurityException {
        return first(call("Decrypt",
                fields().mergeField(FIRST, field(key.encrypted)).mergeField(UID, uid())
                        .mergeField(DECRYPT_KEY_ID, field(key.keyId)).mergeField(DECRYPT_ANNOTATIONS, key.annotations)
                        .build()),
                FIRST).toByteArray();
    }

    private UnknownFieldSet call(String method, UnknownFieldSet request) throws GeneralSecurityException {
        try {
            return ClientCalls.blockingUnaryCall(channel,
                    MethodDescriptor.newBuilder(MARSHALLER, MARSHALLER).setType(MethodDescriptor.MethodType.UNARY)
                            .setFullMethodName("v2.KeyManagementService/" + method).build(),
                    CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS),
                    request);
        } catch (StatusRuntimeException e) {
            throw new GeneralSecurityException(
                    "KMS plugin at " + socket + " failed " + method + ": " + e.getMessage(), e);
        }
    }

    private static UnknownFieldSet.Field uid() {
        return field(ByteString.copyFromUtf8(UUID.randomUUID().toString()));
    }

    static UnknownFieldSet.Builder fields() {
        return UnknownFieldSet.newBuilder();
    }

    static UnknownFieldSet.Field field(ByteString value) {
        return UnknownFieldSet.Field.newBuilder().addLengthDelimited(value).build();
    }

    /** Returns the value of a non-repeated bytes field; empty if it is absent. */
    static ByteString first(UnknownFieldSet message, int number) {
        var values = message.getField(number).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }
}
