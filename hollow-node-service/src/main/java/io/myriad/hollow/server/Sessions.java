package io.myriad.hollow.server;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import tools.jackson.databind.JsonNode;

import io.myriad.control.serving.ServerExchange;
import io.myriad.hollow.command.ContainerReplay;
import io.myriad.hollow.command.Ending;
import io.myriad.interpreter.limit.MemoryPool;

/** Serves exec, attach and port-forward sessions. Thread-safe. */
final class Sessions {
    /** Maximum number of concurrent sessions. */
    static final int SESSIONS_MAX = 1_024;
    /** Maximum number of sessions in one namespace, which leaves capacity for other namespaces. */
    static final int NAMESPACE_SESSIONS_MAX = 768;
    /**
     * The interval for probing a client whose input is not being read, since its disconnect would otherwise go
     * unnoticed.
     */
    private static final int PROBE_SECONDS = 2;
    private static final String TUNNEL = "SPDY/3.1+" + SpdyPortForward.PROTOCOL;

    private final ContainerLogs logs;
    private final LogFollowers followers;
    private final InstantSource clock;
    private final LiveContainers containers;
    private final SessionPrograms programs;
    private final MemoryPool memory;
    private final Map<String, Integer> byNamespace = new HashMap<>();
    private int size;

    Sessions(ContainerLogs logs, LogFollowers followers, SessionPrograms programs) {
        this.logs = logs;
        this.followers = followers;
        this.containers = logs.containers();
        this.clock = programs.clock();
        this.programs = programs;
        this.memory = programs.memory();
    }

    synchronized int size() {
        return size;
    }

    /** Counts a session until its connection closes, or rejects it with status 429. */
    private void admit(ServerExchange exchange, JsonNode pod) {
        String namespace = namespace(pod);
        synchronized (this) {
            if (size >= SESSIONS_MAX) {
                throw new RequestRejectedException(429, "too many sessions in containers: " + SESSIONS_MAX);
            }
            if (byNamespace.getOrDefault(namespace, 0) >= NAMESPACE_SESSIONS_MAX) {
                throw new RequestRejectedException(429,
                        "too many sessions in namespace " + namespace + ": " + NAMESPACE_SESSIONS_MAX);
            }
            count(namespace, 1);
        }
        exchange.onClose(() -> count(namespace, -1));
    }

    private synchronized void count(String namespace, int change) {
        size += change;
        byNamespace.merge(namespace, change, (before, added) -> before + added == 0 ? null : before + added);
    }

    private static String namespace(JsonNode pod) {
        return pod.path("metadata").path("namespace").asString("");
    }

    /** Runs the command of an exec request in a container. */
    void exec(ServerExchange exchange, JsonNode pod, String name) {
        running(pod, name);
        List<String> command = exchange.query().getOrDefault("command", List.of());
        if (command.isEmpty()) {
            throw new RequestRejectedException(400, "you must specify at least 1 command");
        }
        Set<CommandStream> streams = streams(exchange.query());
        start(exchange, pod, name, streams, session -> programs.exec(session, command, true));
    }

    /** Attaches a client to a container: to its command if that waits for input, to a shell in place of an unknown
     * program with an open stdin, and otherwise to its log. */
    void attach(ServerExchange exchange, JsonNode pod, String name) {
        JsonNode container = running(pod, name);
        Set<CommandStream> streams = streams(exchange.query());
        ContainerRun run = ContainerRun.find(pod, name, false);
        ContainerReplay.Result command = logs.replay(exchange::await, pod, name, run);
        boolean hasInput = streams.contains(CommandStream.STDIN) && container.path("stdin").asBoolean(false);
        if (hasInput && command.ending() instanceof Ending.AwaitsStdin
                && !containers.open(pod, name, run).commandStarted.get()) {
            start(exchange, pod, name, streams,
                    session -> programs.runCommand(session, container.path("stdinOnce").asBoolean(false)));
            return;
        }
        if (hasInput && command.ending() instanceof Ending.Unknown) {
            start(exchange, pod, name, streams, session -> programs.exec(session, List.of("sh"), false));
            return;
        }
        Instant now = clock.instant();
        ContainerLog log = logs.of(command, pod, name, run);
        LogCursor cursor = new LogCursor(log, LogOptions.parse(Map.of("tailLines", List.of("0")), now), now);
        Upgrade upgrade = new Upgrade(exchange);
        if (!upgrade.isRequested()) {
            throw upgrade.negotiationError();
        }
        followers.admit(exchange, namespace(pod), log);
        start(exchange, pod, streams, (in, client) -> followers.add(namespace(pod),
                pod.path("metadata").path("name").asString(""), name, new AttachedReader(client), cursor));
    }

    private static JsonNode running(JsonNode pod, String name) {
        JsonNode container = ContainerRun.spec(pod, name);
        if (container == null || !ContainerRun.isRunning(pod, name)) {
            throw new RequestRejectedException(500, "container not found (\"" + name + "\")");
        }
        return container;
    }

    /** Returns the streams that the client will open, in addition to the error stream with the result. */
    private static Set<CommandStream> streams(Map<String, List<String>> query) {
        Set<CommandStream> streams = EnumSet.noneOf(CommandStream.class);
        Map<String, CommandStream> names = Map.of("input", CommandStream.STDIN, "output", CommandStream.STDOUT, "error",
                CommandStream.STDERR, "tty", CommandStream.RESIZE);
        names.forEach((name, stream) -> {
            if (List.of("1", "true").contains(query.getOrDefault(name, List.of("")).getFirst())) {
                streams.add(stream);
            }
        });
        if (streams.contains(CommandStream.RESIZE)) {
            streams.remove(CommandStream.STDERR); // a TTY merges stderr into stdout
        }
        if (streams.stream().allMatch(stream -> stream == CommandStream.RESIZE)) {
            throw new RequestRejectedException(400, "you must specify at least 1 of stdin, stdout, stderr");
        }
        streams.add(CommandStream.ERROR);
        return streams;
    }

    /** Starts a program, which counts as a session until it has ended, even if its client has gone. */
    private void start(ServerExchange exchange, JsonNode pod, String name, Set<CommandStream> streams,
            Function<SessionPrograms.Session, CompletableFuture<?>> program) {
        LiveContainer container = containers.open(pod, name, ContainerRun.find(pod, name, false));
        String namespace = namespace(pod);
        start(exchange, pod, streams, (in, client) -> {
            CompletableFuture<?> running = program
                    .apply(new SessionPrograms.Session(pod, container, streams.contains(CommandStream.RESIZE), in,
                            client));
            client.channel().closeFuture().addListener(closed -> {
                count(namespace, 1);
                running.whenComplete((result, error) -> count(namespace, -1));
            });
        });
    }

    private void start(ServerExchange exchange, JsonNode pod, Set<CommandStream> streams,
            BiConsumer<ClientInput, CommandClient> program) {
        Upgrade upgrade = new Upgrade(exchange);
        boolean webSocket = upgrade.offersWebSocket(WebSocketCommand.PROTOCOLS);
        if (!webSocket && !upgrade.offersSpdy(SpdyCommand.PROTOCOL)) {
            throw upgrade.negotiationError();
        }
        admit(exchange, pod);
        Upgrade.Handlers handlers = channel -> {
            ClientInput input = new ClientInput(channel, memory.open(namespace(pod)));
            Consumer<CommandClient> begin = client -> {
                probeWhilePaused(client);
                program.accept(input, client);
            };
            return List.of(webSocket
                    ? new WebSocketCommand(channel, input, begin)
                    : new SpdyCommand(channel, streams, input, begin));
        };
        if (webSocket) {
            upgrade.toWebSocket(WebSocketCommand.PROTOCOLS, handlers);
        } else {
            upgrade.toSpdy(SpdyCommand.PROTOCOL, handlers);
        }
    }

    private static void probeWhilePaused(CommandClient client) {
        Channel channel = client.channel();
        Future<?> probes = channel.eventLoop().scheduleWithFixedDelay(() -> {
            if (!channel.config().isAutoRead() && channel.isWritable()) {
                client.probe();
            }
        }, PROBE_SECONDS, PROBE_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> probes.cancel(false));
    }

    /** Serves a port-forward request for a pod. */
    void forward(ServerExchange exchange, JsonNode pod, Function<String, PodPage> pages) {
        Upgrade upgrade = new Upgrade(exchange);
        if (upgrade.offersWebSocket(TUNNEL)) {
            admit(exchange, pod);
            upgrade.toWebSocket(TUNNEL, channel -> {
                List<ChannelHandler> handlers = new ArrayList<>(List.of(new WebSocketTunnel()));
                handlers.addAll(Upgrade.spdy());
                handlers.add(new SpdyPortForward(channel, pages));
                return handlers;
            });
        } else if (upgrade.offersWebSocket(WebSocketPortForward.PROTOCOL)) {
            List<Integer> ports = ports(exchange.query());
            admit(exchange, pod);
            upgrade.toWebSocket(WebSocketPortForward.PROTOCOL,
                    channel -> List.of(new WebSocketPortForward(ports, pages)));
        } else if (upgrade.offersSpdy(SpdyPortForward.PROTOCOL)) {
            admit(exchange, pod);
            upgrade.toSpdy(SpdyPortForward.PROTOCOL, channel -> List.of(new SpdyPortForward(channel, pages)));
        } else {
            throw upgrade.negotiationError();
        }
    }

    private static List<Integer> ports(Map<String, List<String>> query) {
        try {
            List<Integer> ports = query.getOrDefault("port", List.of()).stream()
                    .flatMap(value -> Arrays.stream(value.split(","))).map(Integer::valueOf).toList();
            if (!ports.isEmpty() && ports.size() <= WebSocketPortForward.PORTS_MAX
                    && ports.stream().allMatch(port -> port > 0 && port <= 0xffff)) {
                return ports;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new RequestRejectedException(400, "query parameter \"port\" is required, with ports from 1 to 65535");
    }
}
