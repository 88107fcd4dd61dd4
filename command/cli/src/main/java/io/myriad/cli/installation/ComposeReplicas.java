package io.myriad.cli.installation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import io.myriad.local.client.Management;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.rolling.Replicas;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Restarts the containers of a Compose project, which read their keys and their peers from volumes. */
public final class ComposeReplicas implements Replicas {
    private final ComposeProject project;
    private final Docker docker;
    private String restarted = "";

    ComposeReplicas(ComposeProject project, Docker docker) {
        this.project = project;
        this.docker = docker;
    }

    /** Returns the replicas among the names of services, in the given order. */
    public static List<Component> of(List<String> services) {
        Map<ServiceKind, List<String>> byKind = new EnumMap<>(ServiceKind.class);
        services.forEach(service -> ContainerInstallation.kind(service)
                .ifPresent(kind -> byKind.computeIfAbsent(kind, _ -> new ArrayList<>()).add(service)));
        List<Component> replicas = new ArrayList<>();
        byKind.forEach((kind, names) -> names
                .forEach(name -> replicas.add(new Component(kind, names.indexOf(name) + 1, names.size(), name))));
        return replicas;
    }

    @Override
    public List<Component> all() {
        return of(project.instances().stream().map(Installation.Instance::name).toList());
    }

    Installation.Instance instance(Component replica) {
        return project.instances().stream().filter(one -> one.name().equals(replica.name())).findFirst().orElseThrow();
    }

    @Override
    public Management.Health health(Component replica) throws InterruptedException {
        return ActuatorResponse
                .health(() -> project.actuator(instance(replica), "health/readiness", "application/json"));
    }

    @Override
    public byte[] info(Component replica) throws IOException, InterruptedException {
        return project.actuator(instance(replica), "info", "application/json");
    }

    @Override
    public void restart(Component replica) throws IOException, InterruptedException {
        docker.run("restart", project.id(replica.name()));
        restarted = replica.name();
    }

    @Override
    public void failOnExit() throws IOException, InterruptedException {
        if (!restarted.isEmpty() && !new String(docker.run("inspect", "--format",
                "{{.State.Status}} {{.RestartCount}}", project.id(restarted)), UTF_8).strip().equals("running 0")) {
            throw new UserError(restarted + " has exited" + logTail(restarted));
        }
    }

    @Override
    public String logTail(Component replica) throws IOException, InterruptedException {
        return logTail(replica.name());
    }

    private String logTail(String service) throws IOException, InterruptedException {
        return "\nLast lines of its log:\n"
                + new String(docker.run("", true, List.of("logs", "--tail=15", project.id(service))), UTF_8).strip();
    }

    @Override
    public String remedy() {
        return "Repeat the command when 'docker compose ps' shows all services as healthy.";
    }
}
