package io.myriad.cli.installation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;

import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.files.TextFile;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.rolling.ReplicaWait;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Changes the number of replicas in a Compose project. The numbers are kept in the volume with the keys, from which the
 * services get their lists of peers. Each further replica is a service with a profile of its own name.
 */
record ComposeScaler(ComposeProject project, Progress progress, Duration limit) implements Scaler {
    /** The numbers of replicas that {@code docker-compose.yml} has without profiles, and with all. */
    private static final Map<ServiceKind, List<Integer>> RANGES = Map.of(ServiceKind.STORE, List.of(3, 5),
            ServiceKind.APISERVER, List.of(2, 4), ServiceKind.CONTROLLER, List.of(2, 3), ServiceKind.SCHEDULER,
            List.of(2, 3));
    private static final String PROFILES = "COMPOSE_PROFILES=";
    private static final String FIRST_STORE = "store-1";

    private static List<Integer> range(ServiceKind kind) {
        return Objects.requireNonNull(RANGES.get(kind));
    }

    @Override
    public void check(Map<ServiceKind, Integer> counts) throws IOException, InterruptedException {
        for (Map.Entry<ServiceKind, Integer> count : counts.entrySet()) {
            List<Integer> range = range(count.getKey());
            if (count.getValue() < range.getFirst() || count.getValue() > range.getLast()) {
                throw new UserError("a Compose project has " + range.getFirst() + " to " + range.getLast()
                        + " replicas of the service " + count.getKey().key());
            }
            String sibling = name(count.getKey(), 2);
            if (!project.has(FIRST_STORE) || !project.has(sibling)
                    || !compose("config", "--hash", sibling).contains(project.label(sibling, "config-hash"))) {
                throw new UserError(
                        "a new replica would differ from " + sibling + "; set the variables that the project"
                                + " was started with, or apply your changes with docker/rolling-update");
            }
        }
    }

    private Path dotEnv() {
        return Path.of(project.label(FIRST_STORE, "project.working_dir"), ".env");
    }

    /** Runs Compose with the files that the project was started with. */
    private String compose(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("compose", "--project-name",
                project.label(FIRST_STORE, "project"), "--project-directory",
                project.label(FIRST_STORE, "project.working_dir")));
        Map.of("--file", "project.config_files", "--env-file", "project.environment_file")
                .forEach((flag, label) -> Splitter.on(',').omitEmptyStrings().split(project.label(FIRST_STORE, label))
                        .forEach(file -> command.addAll(List.of(flag, file))));
        command.addAll(List.of(arguments));
        return new String(project.docker(limit).run("", false, command), UTF_8);
    }

    @Override
    public String name(ServiceKind kind, int number) {
        return kind.key() + "-" + number;
    }

    @Override
    public void remove(Installation.Instance replica) throws IOException, InterruptedException {
        project.docker(limit).run("stop", project.id(replica.name()));
        project.docker(limit).run("rm", project.id(replica.name()));
        project.refresh();
    }

    @Override
    public boolean resize(Map<ServiceKind, Integer> counts) throws IOException, InterruptedException {
        Set<String> wanted = new TreeSet<>();
        Set<String> unwanted = new TreeSet<>();
        counts.forEach((kind, count) -> IntStream.rangeClosed(range(kind).getFirst() + 1, range(kind).getLast())
                .forEach(number -> (number <= count ? wanted : unwanted).add(name(kind, number))));
        for (String service : unwanted.stream().filter(name -> name.startsWith(ServiceKind.STORE.key())).toList()) {
            project.docker(limit).run("volume", "rm", "--force", project.label(FIRST_STORE, "project") + "_" + service);
        }
        writeProfiles(wanted, unwanted);
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            List<Path> files = new ArrayList<>();
            for (Map.Entry<ServiceKind, Integer> count : counts.entrySet()) {
                files.add(Files.writeString(scratch.path().resolve(count.getKey().key() + ".replicas"),
                        count.getValue() + "\n"));
            }
            project.publishKeys(new Pki(scratch.path()), files, limit);
        }
        if (!project.label(FIRST_STORE, "project.environment_file").isEmpty()) {
            progress.line("If you run Compose with --env-file, add --env-file " + dotEnv() + " from now on.");
        }
        return true;
    }

    /** Without their profiles, {@code docker compose up} and {@code down} would leave the further replicas out. */
    private void writeProfiles(Set<String> wanted, Set<String> unwanted) throws IOException {
        List<String> lines = new ArrayList<>(
                Files.exists(dotEnv()) ? TextFile.read(dotEnv()).lines().toList() : List.of());
        Set<String> profiles = new TreeSet<>(wanted);
        lines.stream().filter(line -> line.startsWith(PROFILES))
                .forEach(line -> Splitter.on(',').omitEmptyStrings().trimResults(CharMatcher.anyOf(" \"'"))
                        .split(line.substring(PROFILES.length())).forEach(profiles::add));
        profiles.removeAll(unwanted);
        lines.removeIf(line -> line.startsWith(PROFILES));
        lines.add(PROFILES + String.join(",", profiles));
        TextFile.replace(dotEnv(), String.join("\n", lines) + "\n");
    }

    @Override
    public boolean add(ServiceKind kind, String name) throws IOException, InterruptedException {
        boolean isNew = !project.has(name);
        Progress.Work<Boolean> start = step -> {
            compose("up", "--detach", "--no-deps", "--no-build", "--no-recreate", name);
            project.refresh();
            new ReplicaWait(new ComposeReplicas(project, project.docker(limit))).ready(limit,
                    ComposeReplicas.of(List.of(name)), ReplicaWait.detailOf(step));
            return isNew;
        };
        return progress.step((isNew ? "Starting " : "Checking ") + name, start);
    }
}
