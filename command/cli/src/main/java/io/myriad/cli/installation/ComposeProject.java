package io.myriad.cli.installation;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Pki;
import io.myriad.terminal.Progress;
import io.myriad.terminal.TextTable;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The containers of {@code docker-compose.yml}. They are found by their labels, so the file is not needed. */
public final class ComposeProject extends ContainerInstallation {
    /** The service that has the volume with all keys, and distributes them. */
    private static final String CERTIFICATES = "certificates";
    /** The service that writes the user's kubeconfig. */
    private static final String KUBECONFIG = "kubeconfig";
    private static final String PROMETHEUS = "prometheus";

    private final Docker docker;
    private final String project;
    /** The result of {@code docker inspect}, by service. */
    private final Map<String, JsonNode> containers = new TreeMap<>();

    private ComposeProject(Docker docker, String project) {
        this.docker = docker;
        this.project = project;
    }

    /**
     * Finds the containers of a project.
     *
     * @throws UserError if there are none
     */
    public static ComposeProject find(Path program, String name) throws IOException, InterruptedException {
        ComposeProject project = new ComposeProject(new Docker(program, REQUEST_LIMIT), name);
        List<String> inspect = new ArrayList<>(List.of("inspect"));
        new String(project.docker.run("ps", "--all", "--quiet", "--filter", "label=com.docker.compose.project=" + name,
                "--filter", "label=com.docker.compose.oneoff=False"), UTF_8).lines().forEach(inspect::add);
        if (inspect.size() > 1) {
            for (JsonNode container : JsonMapper.shared().readTree(project.docker.run("", false, inspect))) {
                project.containers.put(container.at("/Config/Labels/com.docker.compose.service").asString(), container);
            }
        }
        if (!project.containers.containsKey(CERTIFICATES)) {
            throw new UserError(project.description()
                    + " was not found; start it with 'docker compose up', or name another with --project-name");
        }
        return project;
    }

    @Override
    public String description() {
        return "Compose project '" + project + "'";
    }

    @Override
    public List<Instance> instances() {
        List<Instance> instances = new ArrayList<>();
        containers.forEach((service, container) -> kind(service).ifPresent(kind -> instances.add(new Instance(service,
                kind, container.at("/Config/Cmd").valueStream().map(JsonNode::asString).toList()))));
        return instances;
    }

    private JsonNode container(String service) {
        return Objects.requireNonNull(containers.get(service), service);
    }

    private String id(String service) {
        return container(service).path("Id").asString();
    }

    @Override
    byte[] exec(Instance instance, String... command) throws IOException, InterruptedException {
        return docker.run("", false,
                Stream.concat(Stream.of("exec", id(instance.name())), Stream.of(command)).toList());
    }

    @Override
    public InetSocketAddress address(Instance instance) throws IOException, InterruptedException {
        if (container(instance.name()).at("/HostConfig/PortBindings").path(clientPort(instance) + "/tcp").isEmpty()) {
            throw new UserError(description() + " does not publish the stores' client ports;"
                    + " upgrade it with docker/rolling-update");
        }
        JsonNode binding = JsonMapper.shared().readTree(docker.run("inspect", id(instance.name()))).path(0)
                .at("/NetworkSettings/Ports").path(clientPort(instance) + "/tcp").path(0);
        if (binding.isMissingNode()) {
            throw new IOException("its container is not running");
        }
        InetAddress published = InetAddress.ofLiteral(binding.path("HostIp").asString(Cluster.ADDRESS));
        return new InetSocketAddress(published.isAnyLocalAddress() ? InetAddress.ofLiteral(Cluster.ADDRESS) : published,
                Integer.parseInt(binding.path("HostPort").asString()));
    }

    @Override
    public Pki pki(Path scratch) throws IOException, InterruptedException {
        docker.run("cp", id(CERTIFICATES) + ":/pki/.", scratch.toString());
        return new Pki(scratch);
    }

    /** Returns the published address, which is the first argument of the job that writes the user's kubeconfig. */
    @Override
    public Endpoint endpoint(Pki pki) throws IOException {
        if (!containers.containsKey(KUBECONFIG)) {
            throw new UserError(description() + " has no container of the service " + KUBECONFIG
                    + "; create it with 'docker compose up'");
        }
        return new Endpoint(super.endpoint(pki).clusterName(),
                "https://" + container(KUBECONFIG).at("/Config/Entrypoint/1").asString());
    }

    @Override
    public Map<String, Source> diagnostics() {
        Map<String, Source> sources = new TreeMap<>();
        TextTable table = new TextTable("SERVICE", "STATE", "HEALTH", "RESTARTS", "EXIT CODE", "IMAGE", "IMAGE ID");
        containers.forEach((service, container) -> {
            sources.put("logs/" + service + ".log",
                    () -> docker.run("", true, List.of("logs", "--tail", Integer.toString(LOG_LINES), id(service))));
            table.row(service, container.at("/State/Status").asString(),
                    container.at("/State/Health/Status").asString("-"), container.path("RestartCount").asString(),
                    container.at("/State/ExitCode").asString(), container.at("/Config/Image").asString(),
                    container.path("Image").asString());
        });
        sources.put("containers.txt", () -> table.toString().getBytes(UTF_8));
        sources.put("docker-version.txt", () -> docker.run("version"));
        return sources;
    }

    @Override
    public void replaceKeys(Pki keys, Progress progress, Duration limit) throws IOException, InterruptedException {
        Docker patient = new Docker(docker.program(), limit.plus(REQUEST_LIMIT));
        progress.step("Replacing the keys", step -> {
            StringBuilder script = new StringBuilder("set -e; umask 077; cd /pki\n");
            for (Path file : keys.keyFiles()) {
                script.append("echo ").append(Base64.getEncoder().encodeToString(Files.readAllBytes(file)))
                        .append(" | base64 -d > ").append(keys.directory().relativize(file)).append('\n');
            }
            docker.run(script.toString(), false, List.of("run", "--rm", "--interactive", "--network=none",
                    "--volumes-from", id(CERTIFICATES), "--entrypoint=sh",
                    container(CERTIFICATES).path("Image").asString()));
            for (String service : List.of(CERTIFICATES, KUBECONFIG)) {
                if (containers.containsKey(service)) {
                    patient.run("start", "--attach", id(service));
                }
            }
            return "";
        });
        progress.step("Restarting all services", step -> {
            List<String> ids = containers.keySet().stream()
                    .filter(service -> kind(service).isPresent() || service.equals(PROMETHEUS)
                            || service.equals(DASHBOARD))
                    .map(this::id).toList();
            for (String command : List.of("stop", "start")) {
                patient.run("", false, Stream.concat(Stream.of(command), ids.stream()).toList());
            }
            return "";
        });
    }
}
