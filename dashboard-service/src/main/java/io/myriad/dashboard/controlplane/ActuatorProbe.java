package io.myriad.dashboard.controlplane;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;

import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriComponentsBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

import io.myriad.control.client.Credentials;
import io.myriad.files.TextFile;
import io.myriad.flags.FlagValues;
import io.myriad.flags.InvalidFlagException;

/**
 * Reads the Actuators of Myriad's services. With TLS it presents the certificate of the dashboard's kubeconfig.
 *
 * <p>It uses the JDK's HTTP client, since that of Reactor Netty needs Netty's QUIC classes, which the build excludes.
 */
public final class ActuatorProbe implements Probe {
    private static final Pattern TARGET = Pattern
            .compile("((store|apiserver|controller|scheduler|hollow-nodes)(?:-\\d+)?)=(https?://[^/]+:\\d+)/?");
    private static final Map<String, String> DETAILS = Map.of("store", "raft", "apiserver", "clients");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private record Target(String name, String service, URI url) {}

    private final List<Target> targets;
    private final boolean byAddress;
    private final @Nullable Path tokenFile;
    private final HttpClient http;

    /** Creates a probe for the values of {@code --actuators}, {@code --actuator-server-name} and {@code --actuator-token-file}. */
    public ActuatorProbe(List<String> actuators, String serverName, @Nullable Path tokenFile, Credentials credentials) {
        this.tokenFile = tokenFile;
        this.targets = actuators.stream().map(ActuatorProbe::target).toList();
        this.byAddress = !serverName.isEmpty();
        SSLParameters tls = new SSLParameters();
        tls.setServerNames(byAddress ? List.of(new SNIHostName(serverName)) : List.of());
        this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(credentials.tls(serverName)).sslParameters(tls).connectTimeout(TIMEOUT).build();
    }

    private static Target target(String text) {
        Matcher parts = TARGET.matcher(text);
        if (!parts.matches()) {
            throw InvalidFlagException.expecting("--actuators", text,
                    "a service and its management port, such as store-1=https://store-1:8081");
        }
        return new Target(parts.group(1), parts.group(2), FlagValues.parseUrl("--actuators", parts.group(3)));
    }

    @Override
    public List<Reading> read() {
        List<Target> replicas = byAddress ? targets.stream().flatMap(ActuatorProbe::resolve).toList() : targets;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Reading>> results = threads.invokeAll(
                    replicas.stream().<Callable<Reading>>map(replica -> () -> query(replica)).toList(),
                    TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return IntStream.range(0, replicas.size())
                    .mapToObj(index -> outcome(replicas.get(index), results.get(index))).toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** Returns a replica for each address of a host; or the host itself, which will not respond, if it has none. */
    private static Stream<Target> resolve(Target target) {
        try {
            InetAddress[] all = InetAddress.getAllByName(target.url.getHost());
            // A dual-stack replica has an address of each family.
            return Stream.of(all).filter(all[0].getClass()::isInstance).map(InetAddress::getHostAddress).sorted()
                    .map(address -> new Target(target.name + "@" + address, target.service,
                            UriComponentsBuilder.fromUri(target.url)
                                    .host(address.contains(":") ? "[" + address + "]" : address).build().toUri()));
        } catch (UnknownHostException e) {
            return Stream.of(target);
        }
    }

    private static Reading outcome(Target replica, Future<Reading> result) {
        if (result.state() == Future.State.SUCCESS) {
            return result.resultNow();
        }
        String cause = result.state() == Future.State.FAILED ? result.exceptionNow().getMessage() : null;
        return new Reading(replica.service, replica.name, "", "does not respond" + (cause == null ? "" : ": " + cause),
                MissingNode.getInstance());
    }

    private Reading query(Target replica) throws IOException, InterruptedException {
        String detail = DETAILS.get(replica.service);
        return new Reading(replica.service, replica.name, get(replica, "info").path("role").asString(""),
                problem(get(replica, "health/readiness")),
                detail == null ? MissingNode.getInstance() : get(replica, detail));
    }

    /** Returns a missing node for an endpoint that the replica lacks, as one of an older release does. */
    private JsonNode get(Target replica, String endpoint) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(replica.url.resolve("/actuator/" + endpoint))
                .header("Accept", "application/json");
        if (tokenFile != null) {
            request.header("Authorization", "Bearer " + TextFile.read(tokenFile).strip());
        }
        HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        return response.statusCode() == 200 || response.statusCode() == 503
                ? JsonMapper.shared().readTree(response.body())
                : MissingNode.getInstance();
    }

    private static String problem(JsonNode health) {
        if (health.path("status").asString("").equals("UP")) {
            return "";
        }
        String details = health.path("components").valueStream()
                .filter(part -> !part.path("status").asString("").equals("UP"))
                .flatMap(part -> part.path("details").propertyStream())
                .filter(detail -> !detail.getKey().equals("progress"))
                .map(detail -> detail.getKey() + ": " + detail.getValue().asString(""))
                .collect(Collectors.joining(", "));
        return details.isEmpty() ? "is not ready" : details;
    }
}
