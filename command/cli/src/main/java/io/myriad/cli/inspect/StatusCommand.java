package io.myriad.cli.inspect;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.files.ControlCharacters;
import io.myriad.files.FileErrors;
import io.myriad.local.client.Management;
import io.myriad.local.cluster.AllInOneArguments;
import io.myriad.local.cluster.CaRotation;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Cluster.ProcessSpec;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.process.ProcessExit;
import io.myriad.local.process.ProcessIdentity;
import io.myriad.local.process.Supervisor;
import io.myriad.local.settings.Durations;
import io.myriad.terminal.Json;
import io.myriad.terminal.TextTable;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.outputOption;

/** {@code status}: services, their health and recent process exits. */
public final class StatusCommand implements Action {
    private static final int EXITS_SHOWN = 5;

    /**
     * The current status of one service.
     *
     * @param problem why it is not ready; empty if it is ready or not running
     * @param warnings failures that leave it ready
     */
    private record ServiceStatus(Component component, String process, boolean running, Optional<String> problem,
            List<String> warnings,
            String leader, long pid, OptionalLong residentBytes) {
        boolean ready() {
            return running && problem.isEmpty();
        }
    }

    public static CommandSpec spec() {
        return named(command(new StatusCommand(), "Show processes, health, leaders, ports and memory."))
                .addOption(outputOption());
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        ClusterState state = session.clusters().load(Arguments.clusterName(arguments, session));
        Cluster cluster = state.cluster();
        if (state.isCopy()) {
            session.terminal().err().println("Cluster \"" + cluster.name() + "\" is a copy of \"" + state.origin()
                    + "\", and shows the original's ports until it is started.");
        }
        Supervisor supervisor = cluster.directory().supervisor();
        List<ServiceStatus> services = new ArrayList<>();
        for (ProcessSpec process : cluster.processes()) {
            Optional<ProcessIdentity> identity = supervisor.process(process.name());
            OptionalLong residentBytes = identity.map(ProcessIdentity::residentBytes).orElse(OptionalLong.empty());
            for (Component component : process.components()) {
                Management management = Management.of(cluster, component);
                boolean running = identity.isPresent();
                Management.Health health = running
                        ? management.health()
                        : new Management.Health(Optional.empty(), List.of(), 0);
                services.add(new ServiceStatus(component, process.name(), running,
                        health.problem(), health.warnings(),
                        running ? leader(component, management) : "-",
                        identity.map(ProcessIdentity::pid).orElse(0L), residentBytes));
            }
        }
        Optional<ProcessIdentity> guard = supervisor.supervisor();
        List<String> warnings = new ArrayList<>(
                certificateWarning(cluster, session.clock().instant()).stream().toList());
        CaRotation.read(cluster.directory().pki()).ifPresent(_ -> warnings.add("The CAs are being rotated, and the old"
                + " credentials are still valid. To continue, run '" + cluster.command("rotate ca") + "'."));
        Map<String, Long> others = new LinkedHashMap<>();
        for (ProcessSpec process : cluster.processes()) {
            if (process.components().isEmpty()) {
                others.put(process.name(), supervisor.process(process.name()).map(ProcessIdentity::pid).orElse(0L));
            }
        }
        switch (Arguments.output(arguments)) {
            case json -> {
                Map<String, Object> json = json(cluster, services, guard, supervisor.exits());
                json.put("otherProcesses", others);
                json.put("warnings", warnings);
                session.terminal().out().println(Json.of(json));
            }
            case text -> {
                session.terminal().out()
                        .print(text(cluster, services, others, guard, supervisor.exits(), session.clock().instant()));
                warnings.forEach(warning -> session.terminal().out().println("\n" + warning));
            }
        }
    }

    private static Optional<String> certificateWarning(Cluster cluster, Instant now) {
        Pki pki = cluster.directory().pki();
        try {
            Optional<String> expiring = pki.expiring(now).map(reason -> "Warning: " + reason);
            return pki.invalid(now).map(reason -> "Clients are rejected: " + reason).or(() -> expiring)
                    .map(problem -> problem + ". To renew it, run '" + cluster.command("restart --rolling") + "', or '"
                            + cluster.command("start") + "' for a stopped cluster.");
        } catch (IOException e) {
            return Optional.of("Warning: cannot read a certificate: " + FileErrors.describe(e));
        }
    }

    /**
     * Returns whether an instance is the leader, according to upstream's leader gauge; "-" for a single instance or a
     * service without a leader.
     */
    private static String leader(Component component, Management management) {
        return component.leaderGauge().map(gauge -> management.isGaugeSet(gauge) ? "yes" : "no").orElse("-");
    }

    private static String text(Cluster cluster, List<ServiceStatus> services, Map<String, Long> others,
            Optional<ProcessIdentity> guard,
            List<ProcessExit> exits, Instant now) {
        boolean running = services.stream().anyMatch(ServiceStatus::running);
        StringBuilder text = new StringBuilder("Cluster " + cluster.name() + ": " + (running ? "running" : "stopped"));
        text.append(", API at ").append(cluster.serverUrl()).append(", kubectl context ")
                .append(cluster.contextName()).append("\n\n");
        TextTable table = new TextTable("SERVICE", "STATE", "HEALTH", "LEADER", "PORTS", "PROCESS", "PID", "MEMORY",
                "FAILURES");
        for (ServiceStatus service : services) {

            table.row(service.component().name(), service.running() ? "running" : "stopped",
                    service.running() ? service.ready() ? "ready" : "not ready" : "-",
                    service.leader(), ports(cluster, service.component()), service.process(),
                    service.pid() == 0 ? "-" : Long.toString(service.pid()),
                    service.residentBytes().isPresent() ? (service.residentBytes().getAsLong() >> 20) + " MiB" : "-",
                    failures(exits, service.process()));
        }
        others.forEach((name, pid) -> table.row(name, pid == 0 ? "stopped" : "running", "-", "-",
                name.equals(Cluster.LOAD_BALANCER) ? "secure " + cluster.ports().loadBalancer().orElseThrow() : "-",
                name,
                pid == 0 ? "-" : pid.toString(), "-", failures(exits, name)));
        text.append(table);
        if (cluster.size().definesPools()) {
            text.append('\n').append(GetPoolsCommand.table(cluster));
        }
        services.forEach(service -> service.problem().ifPresent(problem -> text.append('\n')
                .append(service.component().name()).append(" is not ready: ").append(ControlCharacters.escape(problem))
                .append('\n')));
        services.stream().filter(ServiceStatus::ready).forEach(service -> service.warnings().forEach(warning -> text
                .append("\nWarning from " + service.component().name() + ": " + ControlCharacters.escape(warning)
                        + "\n")));
        if (running && cluster.size().inOneProcess()) {
            AllInOneArguments.failure(cluster.directory())
                    .ifPresent(failure -> text.append('\n').append(failure).append('\n'));
        }
        if (running && guard.isEmpty()) {
            text.append(
                    "\nThe supervisor is not running: failed processes are not restarted. To fix this, "
                            + cluster.restartAdvice() + ".\n");
        }
        if (!exits.isEmpty()) {
            text.append("\nProcess exits, latest last:\n");
            exits.stream().skip(Math.max(0, exits.size() - EXITS_SHOWN))
                    .forEach(exit -> text.append(line(exit, now)));
        }
        return text.toString();
    }

    private static String failures(List<ProcessExit> exits, String process) {
        return Long.toString(exits.stream().filter(exit -> exit.name().equals(process) && exit.isFailure()).count());
    }

    private static String line(ProcessExit exit, Instant now) {
        String line = "  " + Durations.age(Duration.between(exit.time(), now)) + " ago " + exit.name() + " (pid "
                + exit.pid() + ") after " + Durations.age(exit.ran())
                + ": " + exit.cause();
        return line + (exit.isFailure() && !exit.lastLine().isEmpty() ? "; last log line: " + exit.lastLine() : "")
                + "\n";
    }

    private static String ports(Cluster cluster, Component component) {
        return component.kind().ports().stream().map(port -> port.key() + " " + cluster.port(component, port))
                .collect(Collectors.joining(", "));
    }

    private static Map<String, Object> json(Cluster cluster, List<ServiceStatus> services,
            Optional<ProcessIdentity> guard, List<ProcessExit> exits) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", cluster.name());
        json.put("kubernetesVersion", cluster.version().gitVersion());
        json.put("context", cluster.contextName());
        json.put("server", cluster.serverUrl());
        json.put("servers", cluster.apiServerUrls());
        json.put("nodes", cluster.size().nodes());
        json.put("pools", GetPoolsCommand.json(cluster.size().pools()));
        json.put("running", services.stream().anyMatch(ServiceStatus::running));
        json.put("supervisorPid", guard.map(ProcessIdentity::pid).orElse(0L));
        json.put("services", services.stream().map(service -> json(cluster, service)).toList());
        json.put("deaths", exits.stream().map(StatusCommand::json).toList());
        return json;
    }

    private static Map<String, Object> json(Cluster cluster, ServiceStatus service) {
        Component component = service.component();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", component.name());
        json.put("process", service.process());
        json.put("running", service.running());
        json.put("ready", service.ready());
        service.problem().ifPresent(problem -> json.put("problem", problem));
        json.put("warnings", service.warnings());
        if (component.kind() != ServiceKind.APISERVER && component.kind() != ServiceKind.HOLLOW_NODES) {
            json.put("leader", service.running() && (component.count() == 1 || service.leader().equals("yes")));
        }
        Map<String, Object> ports = new LinkedHashMap<>();
        component.kind().ports().forEach(port -> ports.put(port.key(), cluster.port(component, port)));
        json.put("ports", ports);
        json.put("pid", service.pid());
        json.put("residentBytes", service.residentBytes().orElse(0));
        return json;
    }

    private static Map<String, Object> json(ProcessExit exit) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("time", exit.time());
        json.put("process", exit.name());
        json.put("pid", exit.pid());
        json.put("ranSeconds", exit.ran().toSeconds());
        json.put("cause", exit.cause());
        json.put("failure", exit.isFailure());
        json.put("lastLine", exit.lastLine());
        return json;
    }
}
