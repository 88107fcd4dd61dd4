package io.myriad.dashboard.controlplane;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;

import org.springframework.web.util.UriComponentsBuilder;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

import io.myriad.control.client.Credentials;
import io.myriad.flags.FlagValues;
import io.myriad.flags.InvalidFlagException;

/** Reads the Actuators of Myriad's services. With TLS it presents the certificate of the dashboard's kubeconfig. */
public final class ActuatorProbe implements Probe {
    private static final Pattern TARGET = Pattern
            .compile("((store|apiserver|controller|scheduler|hollow-nodes)(?:-\\d+)?)=(https?://[^/]+:\\d+)/?");
    private static final Map<String, String> DETAILS = Map.of("store", "raft", "apiserver", "clients");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private record Target(String name, String service, URI url) {}

    private final List<Target> targets;
    private final boolean byAddress;
    private final HttpClient http;

    /** Creates a probe for the values of {@code --actuators} and {@code --actuator-server-name}. */
    public ActuatorProbe(List<String> actuators, String serverName, Credentials credentials) {
        this.targets = actuators.stream().map(ActuatorProbe::target).toList();
        this.byAddress = !serverName.isEmpty();
        // The JDK verifies certificates against this name in URLs with an IP address.
        SSLParameters tls = new SSLParameters();
        tls.setServerNames(byAddress ? List.of(new SNIHostName(serverName)) : List.of());
        this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(credentials.tls()).sslParameters(tls).connectTimeout(TIMEOUT).build();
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
        return Flux.mergeSequential(targets.stream().flatMap(target -> replicas(target).stream()).toList())
                .collectList().blockOptional().orElseThrow();
    }

    private List<Mono<Reading>> replicas(Target target) {
        if (!byAddress) {
            return List.of(replica(target.service, target.name, target.url));
        }
        String host = target.url.getHost();
        try {
            InetAddress[] all = InetAddress.getAllByName(host);
            // A dual-stack replica has an address of each family.
            return Stream.of(all).filter(all[0].getClass()::isInstance).map(InetAddress::getHostAddress).sorted()
                    .map(address -> replica(target.service, target.name + "@" + address,
                            UriComponentsBuilder.fromUri(target.url)
                                    .host(address.contains(":") ? "[" + address + "]" : address).build().toUri()))
                    .toList();
        } catch (UnknownHostException e) {
            return List.of(Mono.just(
                    new Reading(target.service, target.name, "", host + " has no address", MissingNode.getInstance())));
        }
    }

    private Mono<Reading> replica(String service, String name, URI url) {
        String detail = DETAILS.get(service);
        return Mono
                .zip(get(url, "info"), get(url, "health/readiness"),
                        detail == null ? Mono.<JsonNode>just(MissingNode.getInstance()) : get(url, detail))
                .map(pages -> new Reading(service, name, pages.getT1().path("role").asString(""),
                        problem(pages.getT2()), pages.getT3()))
                .timeout(TIMEOUT)
                .onErrorResume(failure -> Mono.just(new Reading(service, name, "",
                        failure instanceof TimeoutException || failure.getMessage() == null
                                ? "does not respond"
                                : "does not respond: " + failure.getMessage(),
                        MissingNode.getInstance())));
    }

    /** Returns a missing node for an endpoint that the replica lacks, as one of an older release does. */
    private Mono<JsonNode> get(URI url, String endpoint) {
        HttpRequest request = HttpRequest.newBuilder(url.resolve("/actuator/" + endpoint))
                .header("Accept", "application/json").build();
        return Mono.fromFuture(() -> http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray()))
                .filter(response -> response.statusCode() == 200 || response.statusCode() == 503)
                .map(HttpResponse::body)
                .map(JsonMapper.shared()::readTree).defaultIfEmpty(MissingNode.getInstance());
    }

    private static String problem(JsonNode health) {
        if (health.path("status").asString("").equals("UP")) {
            return "";
        }
        String details = health.path("components").valueStream()
                .filter(part -> !part.path("status").asString("").equals("UP"))
                .flatMap(part -> part.path("details").propertyStream())
                .map(detail -> detail.getKey() + ": " + detail.getValue().asString(""))
                .collect(Collectors.joining(", "));
        return details.isEmpty() ? "is not ready" : details;
    }
}
