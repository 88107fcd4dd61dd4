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
import java.util.function.Predicate;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Pki;
import io.myriad.local.rolling.RollingRestart;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;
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

    private final Terminal terminal;
    private final Docker docker;
    private final String project;
    /** The result of {@code docker inspect}, by service. */
    private final Map<String, JsonNode> containers = new TreeMap<>();

    private ComposeProject(Terminal terminal, Docker docker, String project) {
        this.terminal = terminal;
        this.docker = docker;
        this.project = project;
    }

    /**
     * Finds the containers of a project.
     *
     * @throws UserError if there are none
     */
    public static ComposeProject find(Terminal terminal, Path program, String name)
            throws IOException, InterruptedException {
        ComposeProject project = new ComposeProject(terminal, new Docker(program, REQUEST_LIMIT), name);
        project.refresh();
        if (!project.containers.containsKey(CERTIFICATES)) {
            throw new UserError(project.description()
                    + " was not found; start it with 'docker compose up', or name another with --project-name");
        }
        return project;
    }

    @Override
    public void refresh() throws IOException, InterruptedException {
        List<String> inspect = new ArrayList<>(List.of("inspect"));
        new String(docker.run("ps", "--all", "--quiet", "--filter", "label=com.docker.compose.project=" + project,
                "--filter", "label=com.docker.compose.oneoff=False"), UTF_8).lines().forEach(inspect::add);
        containers.clear();
        if (inspect.size() > 1) {
            for (JsonNode container : JsonMapper.shared().readTree(docker.run("", false, inspect))) {
                containers.put(container.at("/Config/Labels/com.docker.compose.service").asString(), container);
            }
        }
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

    boolean has(String service) {
        return containers.containsKey(service);
    }

    /** Returns a label that Compose has given to a service's container, by the end of its name. */
    String label(String service, String name) {
        return container(service).at("/Config/Labels").path("com.docker.compose." + name).asString("");
    }

    /** Returns a client whose commands may wait for a container. */
    Docker docker(Duration limit) {
        return new Docker(docker.program(), limit.plus(REQUEST_LIMIT));
    }

    private JsonNode container(String service) {
        return Objects.requireNonNull(containers.get(service), service);
    }

    String id(String service) {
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
    public void publishKeys(Pki pki, List<Path> changed, Duration limit) throws IOException, InterruptedException {
        new Progress(terminal).step("Distributing the keys", _ -> {
            StringBuilder script = new StringBuilder("set -e; umask 077; cd /pki\n");
            for (Path file : changed) {
                script.append("echo ").append(Base64.getEncoder().encodeToString(Files.readAllBytes(file)))
                        .append(" | base64 -d > .new; mv -f .new ").append(pki.directory().relativize(file))
                        .append('\n');
            }
            docker.run(script.toString(), false, List.of("run", "--rm", "--interactive", "--network=none",
                    "--volumes-from", id(CERTIFICATES), "--entrypoint=sh",
                    container(CERTIFICATES).path("Image").asString()));
            for (String service : List.of(CERTIFICATES, KUBECONFIG)) {
                if (containers.containsKey(service)) {
                    // The job of an interrupted command may still be running, with the previous files.
                    docker(limit).run("wait", id(service));
                    docker(limit).run("start", "--attach", id(service));
                }
            }
            return pki(pki.directory());
        });
    }

    @Override
    public void restart(Predicate<Instance> chosen, Duration limit) throws IOException, InterruptedException {
        ComposeReplicas replicas = new ComposeReplicas(this, docker(limit));
        new RollingRestart(replicas, terminal, limit).run(
                replicas.all().stream().filter(replica -> chosen.test(replicas.instance(replica))).toList(), _ -> {});
        if (has(DASHBOARD)) {
            docker(limit).run("restart", id(DASHBOARD));
        }
    }

    @Override
    public Scaler scaler(Duration limit) {
        return new ComposeScaler(this, new Progress(terminal), limit);
    }

    @Override
    void restartAtOnce(Duration limit) throws IOException, InterruptedException {
        new Progress(terminal).step("Restarting all services", step -> {
            List<String> ids = containers.keySet().stream()
                    .filter(service -> kind(service).isPresent() || service.equals(PROMETHEUS)
                            || service.equals(DASHBOARD))
                    .map(this::id).toList();
            for (String command : List.of("stop", "start")) {
                docker(limit).run("", false, Stream.concat(Stream.of(command), ids.stream()).toList());
            }
            return "";
        });
    }
}
