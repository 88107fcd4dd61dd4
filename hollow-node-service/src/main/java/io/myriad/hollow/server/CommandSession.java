package io.myriad.hollow.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.netty.channel.ChannelFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.TransportException;
import io.myriad.interpreter.limit.LimitException;
import io.myriad.interpreter.limit.Slot;

/**
 * Runs a program for an exec or attach client. Output blocks while the client is slow, and a client that stops reading
 * is disconnected.
 */
final class CommandSession {
    private static final Logger log = LoggerFactory.getLogger(CommandSession.class);

    /** Timeout for writing output to the client. */
    private static final int WRITE_SECONDS_MAX = 60;
    private static final int PIECE_BYTES = 32 << 10;

    /** A program in a container. */
    interface Program {
        /** Runs the program and returns its exit code. */
        int run(InputStream in, OutputStream out, OutputStream err) throws IOException, InterruptedException;
    }

    private final CommandClient client;
    private final AtomicBoolean ended = new AtomicBoolean();

    CommandSession(CommandClient client) {
        this.client = client;
    }

    /** Runs the program to completion on this thread, which is interrupted if the client disconnects. */
    void run(Program program, InputStream in, Slot slot) {
        try {
            end(program.run(in, output(CommandStream.STDOUT, slot), output(CommandStream.STDERR, slot)));
        } catch (IOException | InterruptedException | CancellationException e) {
            abort();
        } catch (LimitException e) {
            fail("the simulated container stopped the command: " + e.getMessage());
        } catch (StatusException | TransportException e) {
            fail("cannot read the container's ConfigMaps, Secrets and Services: " + e.getMessage());
        } catch (RuntimeException | Error e) {
            log.error("Unexpected error in a command", e);
            fail("Internal error occurred: " + e);
        }
    }

    private void fail(String message) {
        ObjectNode status = JsonNodes.FACTORY.objectNode();
        status.putObject("metadata");
        end(status.put("status", "Failure").put("message", message).put("reason", "InternalError")
                .put("code", 500));
    }

    /** Sends the command's exit status to the client and closes the connection, unless the session has ended. */
    void end(int exitCode) {
        end(status(exitCode));
    }

    private void end(ObjectNode status) {
        if (ended.compareAndSet(false, true)) {
            client.send(CommandStream.ERROR, status.toString().getBytes(StandardCharsets.UTF_8));
            client.end();
        }
    }

    /** Closes the connection without a status, unless the session has ended. */
    void abort() {
        if (ended.compareAndSet(false, true)) {
            client.channel().close();
        }
    }

    private static ObjectNode status(int exitCode) {
        ObjectNode status = JsonNodes.FACTORY.objectNode();
        status.putObject("metadata");
        if (exitCode == 0) {
            return status.put("status", "Success");
        }
        status.put("status", "Failure")
                .put("message", "command terminated with non-zero exit code: exit status " + exitCode)
                .put("reason", "NonZeroExitCode").putObject("details").putArray("causes").addObject()
                .put("reason", "ExitCode").put("message", Integer.toString(exitCode));
        return status;
    }

    private OutputStream output(CommandStream stream, Slot slot) {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[]{(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int from = offset; from < offset + length; from += PIECE_BYTES) {
                    slot.checkpoint();
                    ChannelFuture sent = client.send(stream,
                            Arrays.copyOfRange(bytes, from, Math.min(offset + length, from + PIECE_BYTES)));
                    try {
                        if (!client.channel().isWritable()
                                && !slot.await(
                                        () -> sent.await(WRITE_SECONDS_MAX, TimeUnit.SECONDS) && sent.isSuccess())) {
                            throw new IOException("the client takes no output");
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new IOException("the client has gone", e);
                    }
                }
            }
        };
    }
}
