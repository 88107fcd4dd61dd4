package io.myriad.store.value;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

/** As much of Redis as the store uses, in this process: for tests of what a real server does only after a failover, or for a moment. */
public final class FakeRedis implements AutoCloseable {

    private static final byte[] LINE_END = {'\r', '\n'};

    /** What {@code CONFIG GET} answers. */
    final Map<String, String> settings = new ConcurrentHashMap<>(
            Map.of("maxmemory-policy", "noeviction", "appendonly", "yes", "appendfsync", "everysec", "save", ""));

    private final ServerSocket listener;
    private final Map<ByteBuffer, byte[]> entries = new ConcurrentHashMap<>();
    private final Map<Integer, Socket> connections = new ConcurrentHashMap<>();
    private final Map<Integer, String> names = new ConcurrentHashMap<>();
    private final AtomicInteger refused = new AtomicInteger();
    private final AtomicInteger opened = new AtomicInteger();
    private volatile String refusal = "";
    private volatile String valueRefusal = "";

    private FakeRedis(ServerSocket listener) {
        this.listener = listener;
    }

    /** Listens on a port of its own. */
    public static FakeRedis start() throws IOException {
        return start(InetAddress.getLoopbackAddress(), 0);
    }

    /** Listens on one of this machine's own addresses; port 0 is a free one. */
    public static FakeRedis start(InetAddress loopback, int port) throws IOException {
        FakeRedis server = new FakeRedis(new ServerSocket(port, 50, loopback));
        Thread.ofVirtual().start(server::accept);
        return server;
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** For {@code --value-store}. */
    public String url() {
        return "redis://127.0.0.1:" + listener.getLocalPort();
    }

    /** From now on commands that concern keys are answered with an error, such as {@code LOADING ...}; no longer if it is empty. */
    public void refuse(String error) {
        refusal = error;
    }

    /** From now on no value is taken, with an error; no longer if it is empty. */
    public void refuseValues(String error) {
        valueRefusal = error;
    }

    /** How many commands got an error in place of what they asked for. */
    public int refused() {
        return refused.get();
    }

    /** How many connections there were. */
    int opened() {
        return opened.get();
    }

    /** All keys with their values, to be compared or given back. */
    public Map<ByteBuffer, byte[]> entries() {
        return new HashMap<>(entries);
    }

    /** Holds these from now on, as a replica does that takes over. Connections end. */
    public void replaceWith(Map<ByteBuffer, byte[]> others) throws IOException {
        entries.clear();
        entries.putAll(others);
        for (Socket each : connections.values()) {
            each.close();
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket connection = listener.accept();
                int number = opened.incrementAndGet();
                connections.put(number, connection);
                Thread.ofVirtual().start(() -> serve(number, connection));
            }
        } catch (IOException closed) {
            // By the test.
        }
    }

    private void serve(int id, Socket connection) {
        try (connection;
                InputStream in = new BufferedInputStream(connection.getInputStream());
                OutputStream out = new BufferedOutputStream(connection.getOutputStream())) {
            while (true) {
                List<byte[]> command = read(in);
                answer(id, command, out);
                if (in.available() == 0) {
                    out.flush();
                }
            }
        } catch (IOException ended) {
            connections.remove(id);
            names.remove(id);
        }
    }

    private static List<byte[]> read(InputStream in) throws IOException {
        int parts = Integer.parseInt(line(in).substring(1));
        List<byte[]> command = new ArrayList<>();
        for (int i = 0; i < parts; i++) {
            int length = Integer.parseInt(line(in).substring(1));
            command.add(in.readNBytes(length));
            in.skipNBytes(LINE_END.length);
        }
        return command;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\r'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        in.skipNBytes(1);
        return line.toString();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private void answer(int id, List<byte[]> command, OutputStream out) throws IOException {
        String name = text(command.getFirst()).toUpperCase(Locale.ROOT);
        switch (name) {
            case "PING" -> write(out, "+PONG");
            case "SELECT" -> write(out, "+OK");
            case "CLIENT" -> answerClient(id, command, out);
            case "CONFIG" -> {
                String setting = text(command.get(2));
                write(out, "*2");
                writeBulk(out, command.get(2));
                writeBulk(out, settings.getOrDefault(setting, "").getBytes(StandardCharsets.ISO_8859_1));
            }
            default -> {
                String error = name.equals("SET") && !valueRefusal.isEmpty() ? valueRefusal : refusal;
                if (error.isEmpty()) {
                    answerKeys(name, command, out);
                } else {
                    refused.incrementAndGet();
                    write(out, "-" + error);
                }
            }
        }
    }

    private void answerClient(int id, List<byte[]> command, OutputStream out) throws IOException {
        switch (text(command.get(1)).toUpperCase(Locale.ROOT)) {
            case "ID" -> write(out, ":" + id);
            case "LIST" -> {
                StringBuilder list = new StringBuilder();
                names.forEach((each, name) -> list.append("id=").append(each).append(" name=").append(name)
                        .append(" db=0\n"));
                writeBulk(out, list.toString().getBytes(StandardCharsets.ISO_8859_1));
            }
            case "KILL" -> {
                Socket killed = connections.get(Integer.parseInt(text(command.get(3))));
                if (killed != null) {
                    killed.close();
                }
                write(out, ":1");
            }
            default -> {
                names.put(id, text(command.get(2)));
                write(out, "+OK");
            }
        }
    }

    /** Knows exactly the commands on keys that the manual lists as permissions. */
    private void answerKeys(String name, List<byte[]> command, OutputStream out) throws IOException {
        switch (name) {
            case "GET" -> writeBulk(out, entries.get(ByteBuffer.wrap(command.get(1))));
            case "SET" -> {
                if (command.size() > 3 && text(command.get(3)).equals("NX")) {
                    write(out,
                            entries.putIfAbsent(ByteBuffer.wrap(command.get(1)), command.get(2)) == null
                                    ? "+OK"
                                    : "$-1");
                } else {
                    entries.put(ByteBuffer.wrap(command.get(1)), command.get(2));
                    write(out, "+OK");
                }
            }
            case "UNLINK" -> {
                command.stream().skip(1).forEach(key -> entries.remove(ByteBuffer.wrap(key)));
                write(out, ":" + (command.size() - 1));
            }
            case "SCAN" -> {
                // All at once. Patterns are a prefix with an asterisk behind it, in which what means something is escaped.
                String pattern = text(command.get(3));
                String prefix = pattern.substring(0, pattern.length() - 1).replaceAll("(?s)\\\\(.)", "$1");
                List<byte[]> found = entries.keySet().stream().map(ByteBuffer::array)
                        .filter(key -> text(key).startsWith(prefix)).toList();
                write(out, "*2");
                writeBulk(out, new byte[]{'0'});
                write(out, "*" + found.size());
                for (byte[] key : found) {
                    writeBulk(out, key);
                }
            }
            default -> write(out, "-ERR unknown command '" + name + "'");
        }
    }

    private static void write(OutputStream out, String line) throws IOException {
        out.write(line.getBytes(StandardCharsets.ISO_8859_1));
        out.write(LINE_END);
    }

    private static void writeBulk(OutputStream out, byte @Nullable [] bytes) throws IOException {
        if (bytes == null) {
            write(out, "$-1");
            return;
        }
        write(out, "$" + bytes.length);
        out.write(bytes);
        out.write(LINE_END);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket each : connections.values()) {
            each.close();
        }
    }
}
