package io.myriad.store.value;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.KeyScanCursor;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.SslVerifyMode;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.output.IntegerOutput;
import io.lettuce.core.output.KeyScanOutput;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.output.ValueOutput;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandKeyword;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.resource.ClientResources;
import io.netty.resolver.DefaultAddressResolverGroup;
import org.jspecify.annotations.Nullable;

import io.myriad.certificates.TrustedAuthorities;

/**
 * Stores values in a server that speaks the Redis protocol (RESP2), such as Redis, Valkey, Tair or a proxy.
 *
 * <p>A key consists of {@code myriad:}, the prefix of a {@link ValueNamespace} (16 bytes), the revision (8) and the
 * sub-revision (4), big-endian. So members can share a server, and {@link #clear} can find all keys of a member by
 * their prefix. A value consists of a CRC-32C over revision, sub-revision and key-value (4 bytes), then the key-value.
 * It needs its own checksum because the page file's checksums do not cover the server.
 *
 * <p>Puts and deletes are sent in batches of {@link #BATCH_BYTES} or {@link #BATCH_COMMANDS}, and the caller waits for
 * each batch to be acknowledged, which bounds memory use. They use a separate connection, so reads never wait behind
 * them.
 *
 * <p>Members do not share values, because their checkpoints differ. Redis Cluster is not supported, because a
 * checkpoint would have to wait for each shard.
 */
public final class RedisValues implements ExternalValues {

    /** Maximum size of a pipelined batch, unless a single value is larger. */
    static final int BATCH_BYTES = 1 << 20;
    /** Maximum number of commands in a pipelined batch. */
    static final int BATCH_COMMANDS = 512;
    /** Number of keys, of any owner, that the server examines per {@code SCAN} call of {@link #clear}. */
    private static final int SCAN_KEYS = 1000;
    static final byte[] PREFIX = {'m', 'y', 'r', 'i', 'a', 'd', ':'};
    private static final int PREFIX_BYTES = PREFIX.length + 2 * Long.BYTES;
    private static final int KEY_BYTES = PREFIX_BYTES + Long.BYTES + Integer.BYTES;
    private static final int CHECKSUM_BYTES = Integer.BYTES;
    private static final String FIRST_CURSOR = "0";
    /** Size of the client library's own Netty thread pools; enough for two connections. */
    private static final int THREADS = 2;
    /** Timeout for stopping the client library's threads. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(2);

    private final byte[] prefix;
    private final RedisErrors errors;
    private final ValueMetrics metrics;
    private final ClientResources resources;
    private final RedisClient client;
    private final RedisLink writer;
    private final RedisLink reader;
    private List<AsyncCommand<byte[], byte[], ?>> batch = new ArrayList<>();
    private int batchBytes;
    /** The key of the last value in the batch. */
    private byte @Nullable [] lastPut;
    /**
     * The key of the newest value that the server has acknowledged. It is used to detect data loss in a failover,
     * because a lagging replica lacks the newest writes.
     */
    private volatile byte @Nullable [] newest;
    private final AtomicBoolean lost = new AtomicBoolean();

    /**
     * Connects to the server. Throws with a message for the user if the server is unusable or is configured to evict
     * data.
     */
    public static RedisValues open(ValueStoreOptions options, ValueNamespace namespace, ValueMetrics metrics)
            throws IOException {
        return open(options, namespace, metrics, RedisTimeouts.STANDARD, System::nanoTime);
    }

    static RedisValues open(ValueStoreOptions options, ValueNamespace namespace, ValueMetrics metrics,
            RedisTimeouts timeouts, LongSupplier nanoTime) throws IOException {
        for (Path file : options.files()) {
            if (!Files.isReadable(file)) {
                throw new IOException(file + " cannot be read");
            }
        }
        RedisValues values = new RedisValues(options, namespace, metrics, timeouts, nanoTime);
        try {
            values.writer.connect();
            values.reader.connect();
            return values;
        } catch (IOException | RuntimeException e) {
            values.close();
            throw e;
        }
    }

    private RedisValues(ValueStoreOptions options, ValueNamespace namespace, ValueMetrics metrics,
            RedisTimeouts timeouts, LongSupplier nanoTime) {
        this.metrics = metrics;
        errors = new RedisErrors(options);
        prefix = ByteBuffer.allocate(PREFIX_BYTES).put(PREFIX).putLong(namespace.prefix().getMostSignificantBits())
                .putLong(namespace.prefix().getLeastSignificantBits()).array();
        // Use the JVM's resolver, which resolves the name again for each connection (see DnsCacheTtl). The library's
        // own resolver would cache addresses for their DNS TTL.
        resources = ClientResources.builder().ioThreadPoolSize(THREADS).computationThreadPoolSize(THREADS)
                .addressResolverGroup(DefaultAddressResolverGroup.INSTANCE).build();
        client = RedisClient.create(resources);
        client.setOptions(clientOptions(options, timeouts));
        String name = "myriad-values-" + namespace;
        String writerName = name + "-writer";
        RedisLogin writerLogin = new RedisLogin(options, writerName, timeouts);
        RedisHandshake initializer = new RedisHandshake(options, namespace, writerName, timeouts, errors);
        writer = new RedisLink(client, uri(options, timeouts), connection -> {
            writerLogin.initialize(connection);
            initializer.initialize(connection);
            checkNewest(connection, timeouts);
        }, timeouts, errors, metrics, nanoTime, this::disconnect);
        reader = new RedisLink(client, uri(options, timeouts), new RedisLogin(options, name + "-reader", timeouts),
                timeouts, errors, metrics, nanoTime, this::disconnect);
    }

    private void checkNewest(StatefulRedisConnection<byte[], byte[]> connection, RedisTimeouts timeouts)
            throws IOException, ExecutionException, TimeoutException, InterruptedException {
        byte[] key = newest;
        if (key != null && timeouts.await(connection.async().get(key)) == null) {
            newest = null;
            lost.set(true);
            metrics.failed();
            throw errors
                    .fault("lost acknowledged values, possibly in a failover: values in memory will be"
                            + " written again; set min-replicas-to-write to limit such losses");
        }
    }

    @Override
    public boolean hasLostValues() {
        return lost.getAndSet(false);
    }

    /**
     * Closes both connections. A primary that has become a replica rejects only writes, and would keep serving stale
     * reads.
     */
    private void disconnect() {
        writer.disconnect();
        reader.disconnect();
    }

    private static ClientOptions clientOptions(ValueStoreOptions options, RedisTimeouts timeouts) {
        // Lettuce builds the TLS context for each connection, so a replaced file takes effect.
        SslOptions.Builder tls = SslOptions.builder().jdkSslProvider()
                .sslContext(TrustedAuthorities.reader(options.authorities()));
        Path certificate = options.certificate();
        Path key = options.key();
        if (certificate != null && key != null) {
            tls.keyManager(certificate.toFile(), key.toFile(), new char[0]);
        }
        return ClientOptions.builder().autoReconnect(false).protocolVersion(ProtocolVersion.RESP2)
                .pingBeforeActivateConnection(false)
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .maintNotificationsConfig(MaintNotificationsConfig.disabled())
                .timeoutOptions(TimeoutOptions.create())
                .socketOptions(SocketOptions.builder().connectTimeout(timeouts.connect()).keepAlive(true).build())
                .sslOptions(tls.build()).build();
    }

    /** Returns the server's URI without credentials, database and client name, which {@link RedisLogin} sets. */
    private static RedisURI uri(ValueStoreOptions options, RedisTimeouts timeouts) {
        return RedisURI.Builder.redis(options.host(), options.port()).withTimeout(timeouts.connect())
                .withSsl(options.tls()).withVerifyPeer(SslVerifyMode.FULL).build();
    }

    @Override
    public void put(long modRevision, int subRevision, byte[] keyValue) throws IOException {
        byte[] value = ByteBuffer.allocate(CHECKSUM_BYTES + keyValue.length)
                .putInt(checksum(modRevision, subRevision, keyValue, 0)).put(keyValue).array();
        byte[] key = key(modRevision, subRevision);
        lastPut = key;
        add(command(CommandType.SET, new StatusOutput<>(ByteArrayCodec.INSTANCE),
                arguments().addKey(key).addValue(value)), value.length);
    }

    @Override
    public void delete(long modRevision, int subRevision) throws IOException {
        byte[] key = key(modRevision, subRevision);
        lastPut = Arrays.equals(key, lastPut) ? null : lastPut;
        newest = Arrays.equals(key, newest) ? null : newest;
        add(command(CommandType.UNLINK, new IntegerOutput<>(ByteArrayCodec.INSTANCE), arguments().addKey(key)), 0);
    }

    private void add(AsyncCommand<byte[], byte[], ?> command, int valueBytes) throws IOException {
        batch.add(command);
        batchBytes += KEY_BYTES + valueBytes;
        if (batchBytes >= BATCH_BYTES || batch.size() >= BATCH_COMMANDS) {
            flush();
        }
    }

    @Override
    public void flush() throws IOException {
        List<AsyncCommand<byte[], byte[], ?>> sending = batch;
        int bytes = batchBytes;
        byte[] last = lastPut;
        batch = new ArrayList<>();
        batchBytes = 0;
        lastPut = null;
        if (!sending.isEmpty()) {
            writer.exchange(sending);
            metrics.sent(bytes);
            newest = last == null ? newest : last;
        }
    }

    @Override
    public byte @Nullable [] get(long modRevision, int subRevision) throws IOException {
        AsyncCommand<byte[], byte[], byte[]> get = getting(modRevision, subRevision);
        reader.exchange(List.of(get));
        metrics.sent(KEY_BYTES);
        return keyValue(modRevision, subRevision, get.getNow(null));
    }

    @Override
    public byte[] @Nullable [] getAll(long[] modRevisions, int[] subRevisions) throws IOException {
        byte[] @Nullable [] keyValues = new byte[modRevisions.length][];
        for (int from = 0; from < keyValues.length; from += BATCH_COMMANDS) {
            List<AsyncCommand<byte[], byte[], byte[]>> gets = new ArrayList<>();
            for (int i = from; i < Math.min(keyValues.length, from + BATCH_COMMANDS); i++) {
                gets.add(getting(modRevisions[i], subRevisions[i]));
            }
            reader.exchange(gets);
            metrics.sent((long) gets.size() * KEY_BYTES);
            for (int i = 0; i < gets.size(); i++) {
                keyValues[from + i] = keyValue(modRevisions[from + i], subRevisions[from + i],
                        gets.get(i).getNow(null));
            }
        }
        return keyValues;
    }

    private AsyncCommand<byte[], byte[], byte[]> getting(long modRevision, int subRevision) {
        return command(CommandType.GET, new ValueOutput<>(ByteArrayCodec.INSTANCE),
                arguments().addKey(key(modRevision, subRevision)));
    }

    private byte @Nullable [] keyValue(long modRevision, int subRevision, byte @Nullable [] value)
            throws IOException {
        if (value == null) {
            return null;
        }
        metrics.received(value.length);
        if (value.length < CHECKSUM_BYTES
                || ByteBuffer.wrap(value).getInt() != checksum(modRevision, subRevision, value, CHECKSUM_BYTES)) {
            metrics.failed();
            throw errors.fault("returned an unexpected value for key "
                    + HexFormat.of().formatHex(key(modRevision, subRevision)) + ": its data is corrupt, or another"
                    + " program writes to its database");
        }
        return Arrays.copyOfRange(value, CHECKSUM_BYTES, value.length);
    }

    private static int checksum(long modRevision, int subRevision, byte[] bytes, int offset) {
        CRC32C checksum = new CRC32C();
        checksum.update(
                ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(modRevision).putInt(subRevision).flip());
        checksum.update(bytes, offset, bytes.length - offset);
        return (int) checksum.getValue();
    }

    @Override
    public void clear() throws IOException {
        batch = new ArrayList<>();
        batchBytes = 0;
        lastPut = null;
        newest = null;
        String cursor = FIRST_CURSOR;
        do {
            AsyncCommand<byte[], byte[], KeyScanCursor<byte[]>> scan = command(CommandType.SCAN,
                    new KeyScanOutput<>(ByteArrayCodec.INSTANCE),
                    arguments().add(cursor).add(CommandKeyword.MATCH).add(pattern(prefix)).add(CommandKeyword.COUNT)
                            .add(SCAN_KEYS));
            writer.exchange(List.of(scan));
            KeyScanCursor<byte[]> found = scan.join();
            if (!found.getKeys().isEmpty()) {
                writer.exchange(List.of(command(CommandType.UNLINK, new IntegerOutput<>(ByteArrayCodec.INSTANCE),
                        arguments().addKeys(found.getKeys()))));
            }
            cursor = found.getCursor();
        } while (!cursor.equals(FIRST_CURSOR));
    }

    /**
     * Returns a glob pattern that matches exactly the keys with a prefix. Special characters are escaped, because the
     * prefix is binary.
     */
    static byte[] pattern(byte[] prefix) {
        ByteBuffer pattern = ByteBuffer.allocate(2 * prefix.length + 1);
        for (byte each : prefix) {
            if (each == '*' || each == '?' || each == '[' || each == ']' || each == '\\') {
                pattern.put((byte) '\\');
            }
            pattern.put(each);
        }
        pattern.put((byte) '*').flip();
        byte[] bytes = new byte[pattern.remaining()];
        pattern.get(bytes);
        return bytes;
    }

    byte[] key(long modRevision, int subRevision) {
        return ByteBuffer.allocate(KEY_BYTES).put(prefix).putLong(modRevision).putInt(subRevision).array();
    }

    private static CommandArgs<byte[], byte[]> arguments() {
        return new CommandArgs<>(ByteArrayCodec.INSTANCE);
    }

    private static <T> AsyncCommand<byte[], byte[], T> command(CommandType type,
            CommandOutput<byte[], byte[], T> output,
            CommandArgs<byte[], byte[]> arguments) {
        return new AsyncCommand<>(new Command<>(type, output, arguments));
    }

    @Override
    public void close() {
        writer.close();
        reader.close();
        client.shutdown(Duration.ZERO, SHUTDOWN);
        resources.shutdown(0, SHUTDOWN.toMillis(), TimeUnit.MILLISECONDS);
    }
}
