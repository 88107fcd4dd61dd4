package io.myriad.store.raft;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;

import io.myriad.store.failpoint.Failpoint;

/**
 * The messages that members exchange, JRaft's and the store's own, and their type numbers on the wire. Type numbers
 * never change their meaning.
 */
final class PeerMessages {

    private static final byte CALL = 100;
    private static final byte RESPONSE = 101;

    private static final Map<Class<?>, Byte> NUMBERS = new HashMap<>();
    private static final Map<Byte, Parser<? extends Message>> PARSERS = new HashMap<>();

    static {
        register(1, RpcRequests.ErrorResponse.getDefaultInstance());
        register(2, RpcRequests.PingRequest.getDefaultInstance());
        register(3, RpcRequests.RequestVoteRequest.getDefaultInstance());
        register(4, RpcRequests.RequestVoteResponse.getDefaultInstance());
        register(5, RpcRequests.AppendEntriesRequest.getDefaultInstance());
        register(6, RpcRequests.AppendEntriesResponse.getDefaultInstance());
        register(7, RpcRequests.InstallSnapshotRequest.getDefaultInstance());
        register(8, RpcRequests.InstallSnapshotResponse.getDefaultInstance());
        register(9, RpcRequests.GetFileRequest.getDefaultInstance());
        register(10, RpcRequests.GetFileResponse.getDefaultInstance());
        register(11, RpcRequests.TimeoutNowRequest.getDefaultInstance());
        register(12, RpcRequests.TimeoutNowResponse.getDefaultInstance());
        register(13, RpcRequests.ReadIndexRequest.getDefaultInstance());
        register(14, RpcRequests.ReadIndexResponse.getDefaultInstance());
    }

    private PeerMessages() {}

    /** A request between members that belongs to the store and not to JRaft. */
    record Call(byte kind, byte[] body) {}

    /** The response to a {@link Call}. */
    record Response(byte[] body) {}

    private static void register(int number, Message prototype) {
        NUMBERS.put(prototype.getClass(), (byte) number);
        PARSERS.put((byte) number, prototype.getParserForType());
    }

    static byte numberOf(Object message) {
        if (message instanceof Call) {
            return CALL;
        }
        if (message instanceof Response) {
            return RESPONSE;
        }
        Byte number = NUMBERS.get(message.getClass());
        if (number == null) {
            throw new IllegalArgumentException("members do not exchange " + message.getClass().getName());
        }
        return number;
    }

    /** Triggers the leader's or the follower's failpoint for a Raft message that is about to be sent. */
    static void hitFailpoint(Object message) {
        if (message instanceof RpcRequests.AppendEntriesRequest
                || message instanceof RpcRequests.InstallSnapshotRequest) {
            Failpoint.RAFT_BEFORE_LEADER_SEND.hit();
        } else if (message instanceof RpcRequests.AppendEntriesResponse
                || message instanceof RpcRequests.InstallSnapshotResponse
                || message instanceof RpcRequests.RequestVoteRequest
                || message instanceof RpcRequests.RequestVoteResponse) {
            Failpoint.RAFT_BEFORE_FOLLOWER_SEND.hit();
        }
    }

    static byte[] encode(Object message) {
        return switch (message) {
            case Call call -> {
                byte[] bytes = new byte[call.body.length + 1];
                bytes[0] = call.kind;
                System.arraycopy(call.body, 0, bytes, 1, call.body.length);
                yield bytes;
            }
            case Response response -> response.body;
            default -> ((Message) message).toByteArray();
        };
    }

    static Object decode(byte number, byte[] bytes) throws InvalidProtocolBufferException {
        if (number == CALL) {
            if (bytes.length == 0) {
                throw new InvalidProtocolBufferException("empty call");
            }
            return new Call(bytes[0], Arrays.copyOfRange(bytes, 1, bytes.length));
        }
        if (number == RESPONSE) {
            return new Response(bytes);
        }
        Parser<? extends Message> parser = PARSERS.get(number);
        if (parser == null) {
            throw new InvalidProtocolBufferException("unknown message " + number);
        }
        // Entries and chunks of snapshots share the array, which is not used otherwise.
        CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        input.enableAliasing(true);
        return parser.parseFrom(input);
    }
}
