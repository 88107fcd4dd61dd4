package io.myriad.store.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import com.google.protobuf.ByteString;

import io.myriad.store.api.auth.Role;
import io.myriad.store.api.auth.User;
import io.myriad.store.state.auth.AuthState;

/**
 * Small parts of the state that are stored as a whole, each under a number. An unknown number is an error: a member
 * that ignored part of the state would diverge from the others.
 */
record StateSections(List<Alarms.Alarm> alarms, AuthState auth, Membership membership) {

    static final StateSections NONE = new StateSections(List.of(), AuthState.EMPTY, Membership.UNKNOWN);

    private static final byte ALARMS = 1;
    private static final byte AUTH = 2;
    private static final byte MEMBERS = 3;

    /** Receives encoded sections. */
    @FunctionalInterface
    interface Sink {
        void accept(byte number, byte[] bytes) throws IOException;
    }

    /** Encodes one section. */
    @FunctionalInterface
    private interface Section {
        void write(DataOutputStream out) throws IOException;
    }

    /** Captures the current state. For the apply thread. */
    static StateSections capture(StoreMachine machine) {
        return new StateSections(machine.alarms().all(), machine.auth(), machine.membership());
    }

    void forEach(Sink sink) throws IOException {
        sink.accept(ALARMS, bytes(this::writeAlarms));
        sink.accept(AUTH, bytes(this::writeAuth));
        sink.accept(MEMBERS, membership.toBytes());
    }

    private static byte[] bytes(Section section) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        section.write(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    private void writeAlarms(DataOutputStream out) throws IOException {
        out.writeInt(alarms.size());
        for (Alarms.Alarm alarm : alarms) {
            out.writeLong(alarm.memberId());
            out.writeByte(alarm.type().number());
            out.writeBoolean(alarm.byQuota());
        }
    }

    /** Returns a copy in which one section is replaced by the decoded bytes. */
    StateSections with(byte number, byte[] bytes) throws IOException {
        DataInputStream section = new DataInputStream(new ByteArrayInputStream(bytes));
        return switch (number) {
            case ALARMS -> new StateSections(readAlarms(section), auth, membership);
            case AUTH -> new StateSections(alarms, readAuth(section), membership);
            case MEMBERS -> new StateSections(alarms, auth, Membership.read(bytes));
            default -> throw new IOException(
                    "unknown section " + number + ": written by a newer version");
        };
    }

    private void writeAuth(DataOutputStream out) throws IOException {
        out.writeBoolean(auth.enabled());
        out.writeLong(auth.revision());
        writeBytes(out, auth.secret().toByteArray());
        out.writeInt(auth.users().size());
        for (AuthState.Account account : auth.users().values()) {
            out.writeLong(account.since());
            writeBytes(out, account.user().toByteArray());
        }
        out.writeInt(auth.roles().size());
        for (Role role : auth.roles().values()) {
            writeBytes(out, role.toByteArray());
        }
    }

    private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static AuthState readAuth(DataInputStream in) throws IOException {
        boolean enabled = in.readBoolean();
        long revision = in.readLong();
        byte[] secret = readBytes(in);
        SortedMap<String, AuthState.Account> users = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            long since = in.readLong();
            User user = User.parseFrom(readBytes(in));
            users.put(user.getName().toStringUtf8(), new AuthState.Account(user, since));
        }
        SortedMap<String, Role> roles = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            Role role = Role.parseFrom(readBytes(in));
            roles.put(role.getName().toStringUtf8(), role);
        }
        return new AuthState(enabled, revision, ByteString.copyFrom(secret), users, roles);
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) {
            throw new IOException("invalid section length " + length);
        }
        return in.readNBytes(length);
    }

    private static List<Alarms.Alarm> readAlarms(DataInputStream in) throws IOException {
        List<Alarms.Alarm> alarms = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            long memberId = in.readLong();
            Alarms.Type type = Alarms.Type.of(in.readByte());
            if (type == null) {
                throw new IOException("unknown alarm type: written by a newer version");
            }
            alarms.add(new Alarms.Alarm(memberId, type, in.readBoolean()));
        }
        return alarms;
    }
}
