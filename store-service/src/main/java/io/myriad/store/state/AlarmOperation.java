package io.myriad.store.state;

import java.util.Arrays;
import java.util.List;

import com.google.protobuf.InvalidProtocolBufferException;

import io.myriad.api.codec.MalformedException;
import io.myriad.store.api.AlarmMember;
import io.myriad.store.api.AlarmRequest;
import io.myriad.store.api.AlarmResponse;
import io.myriad.store.api.AlarmType;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.StoreError;
import io.myriad.store.wire.WireMessage;

/**
 * Applies an {@code AlarmRequest} to the {@link Alarms}. The response lists the affected alarms; deactivating an
 * inactive alarm lists none.
 */
public final class AlarmOperation {

    private AlarmOperation() {}

    /** Applies a request that activates or deactivates an alarm. */
    static Reply apply(Alarms alarms, byte[] payload, boolean byQuota, byte[] header) {
        AlarmRequest request = parse(payload);
        Alarms.Type type = Alarms.Type.of(request.getAlarmValue());
        Alarms.Alarm alarm = type == null ? null : new Alarms.Alarm(request.getMemberID(), type, byQuota);
        return switch (request.getAction()) {
            case GET, UNRECOGNIZED -> answer(header, matching(alarms, request));
            case ACTIVATE -> {
                if (alarm == null) {
                    yield answer(header, List.of());
                }
                yield alarms.raise(alarm) ? answer(header, List.of(alarm)) : StoreError.TOO_MANY_REQUESTS;
            }
            case DEACTIVATE -> answer(header, alarm != null && alarms.disarm(alarm) ? List.of(alarm) : List.of());
        };
    }

    /** Returns the active alarms of the request's type, or all if it has none. */
    public static List<Alarms.Alarm> matching(Alarms alarms, AlarmRequest request) {
        return alarms.all().stream()
                .filter(alarm -> request.getAlarm() == AlarmType.NONE
                        || alarm.type().number() == request.getAlarmValue())
                .toList();
    }

    /** Converts an alarm to its protobuf message. */
    public static AlarmMember message(Alarms.Alarm alarm) {
        return AlarmMember.newBuilder().setMemberID(alarm.memberId()).setAlarmValue(alarm.type().number()).build();
    }

    private static AlarmRequest parse(byte[] payload) {
        try {
            return AlarmRequest.parseFrom(payload);
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedException(String.valueOf(e.getMessage()));
        }
    }

    private static Reply answer(byte[] header, List<Alarms.Alarm> alarms) {
        AlarmResponse.Builder response = AlarmResponse.newBuilder();
        alarms.forEach(alarm -> response.addAlarms(message(alarm)));
        byte[] rest = response.build().toByteArray();
        byte[] bytes = Arrays.copyOf(header, header.length + rest.length);
        System.arraycopy(rest, 0, bytes, header.length, rest.length);
        return Reply.of(WireMessage.of(bytes));
    }
}
