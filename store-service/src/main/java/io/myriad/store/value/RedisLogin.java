package io.myriad.store.value;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;

/**
 * Authenticates a new connection and selects database and name. The library could do this while connecting, but a
 * server that rejects the login can close the connection before the library notices that it is connected, and its
 * error message would be lost.
 */
final class RedisLogin implements RedisLink.Initializer {

    private final ValueStoreOptions options;
    private final byte[] name;
    private final RedisTimeouts timeouts;

    /** @param name the client name under which the server lists the connection */
    RedisLogin(ValueStoreOptions options, String name, RedisTimeouts timeouts) {
        this.options = options;
        this.name = name.getBytes(StandardCharsets.US_ASCII);
        this.timeouts = timeouts;
    }

    @Override
    public void initialize(StatefulRedisConnection<byte[], byte[]> connection)
            throws ExecutionException, TimeoutException, InterruptedException {
        RedisAsyncCommands<byte[], byte[]> commands = connection.async();
        if (!options.user().isEmpty()) {
            timeouts.await(commands.auth(options.user(), options.password()));
        } else if (!options.password().isEmpty()) {
            timeouts.await(commands.auth(options.password()));
        }
        timeouts.await(commands.ping());
        if (options.database() != 0) {
            timeouts.await(commands.select(options.database()));
        }
        try {
            timeouts.await(commands.clientSetname(name));
        } catch (ExecutionException e) {
            // The user may lack permission to set the client name. Callers that need the name detect that.
            if (!RedisErrors.isReply(e)) {
                throw e;
            }
        }
    }
}
