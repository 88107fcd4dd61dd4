package io.myriad.apiserver.storage;

import com.google.protobuf.ByteString;

import io.myriad.store.api.PutRequest;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.TxnRequest;

/**
 * A fencing token for creations: the mod revision of a key that all API servers share. "The object does not exist" can
 * become true again, so a delayed creation could be applied after its repetition and a deletion. Each creation
 * therefore also requires the current token, and writing the key invalidates all creations in flight.
 */
final class CreationFence {
    static final String NAME = "creation_fence_key";

    private static final ByteString KEY = ByteString.copyFromUtf8(NAME);
    private static final RequestOp WRITE = RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(KEY))
            .build();

    private CreationFence() {}

    /** Returns the transaction with the further condition that the token is current. */
    static TxnRequest guard(TxnRequest transaction, long token) {
        return transaction.toBuilder().addCompare(ConditionalWrites.lastWrittenAt(KEY, token)).build();
    }

    /** Returns a transaction after which the token is outdated, whether its comparison holds or not. */
    static TxnRequest invalidate(long token) {
        return guard(TxnRequest.newBuilder().addSuccess(WRITE).build(), token);
    }
}
