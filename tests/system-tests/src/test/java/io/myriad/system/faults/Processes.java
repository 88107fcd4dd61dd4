package io.myriad.system.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

import io.myriad.system.Program;
import io.myriad.testing.Await;

/**
 * Signals the processes of a cluster, and decides when its supervisor may start them.
 *
 * <p>The supervisor starts each process with {@code sh supervisor.sh RUN LOGS run NAME}. A script named {@code sh} on
 * its PATH intercepts that call, so the processes keep the flags that the command has given them.
 */
final class Processes {
    private static final String SHELL = """
            #!/bin/sh
            [ "${4-}" = run ] || exec /bin/sh "$@"
            controls=${0%/*}/$5 data=$2/../data/$5
            [ -e "$controls.settings" ] || exec /bin/sh "$@"
            while [ -e "$controls.held" ]; do sleep 0.2; done
            read -r group failpoints < "$controls.settings"
            case $5 in
              store-*)
                export GOFAIL_HTTP=127.0.0.1:$failpoints
                mountpoint -q "$data" || { mkdir -p "$data" && mount -t tmpfs -o size=DISK,mode=700 disk "$data"; } || exit 1
                ;;
            esac
            keys=$controls.encryption
            [ -e "$keys" ] || keys=${2%/*}/pki/encryption.yaml
            sed -i "s|--managed-encryption-config=[^ ']*|--managed-encryption-config=$keys|" "$2/$5.command"
            exec setpriv --regid "$group" --clear-groups /bin/sh "$@"
            """
            .replace("DISK", Long.toString(Disks.SIZE_BYTES));

    private final Path controls;
    private final Path run;
    /** For each process, the number of faults that keep it from starting. */
    private final Map<Instance, Integer> holds = new EnumMap<>(Instance.class);

    Processes(Path home, Path cluster) {
        controls = home.resolve("controls");
        run = cluster.resolve("run");
    }

    /** Returns the directory that has to be first on the command's PATH. */
    Path installShell() throws IOException {
        Files.createDirectories(controls);
        for (Instance instance : Instance.ALL) {
            Files.writeString(controls.resolve(instance + ".settings"),
                    instance.group() + " " + FaultyCluster.failpointPort(instance) + "\n");
        }
        Files.setPosixFilePermissions(Files.writeString(controls.resolve("sh"), SHELL),
                PosixFilePermissions.fromString("rwx------"));
        return controls;
    }

    /** Returns the file that replaces the cluster's encryption keys for an API server, if it exists when the server starts. */
    Path encryptionFile(Instance server) {
        return controls.resolve(server + ".encryption");
    }

    /** Kills a process, and keeps it from starting until it is released. */
    synchronized void hold(Instance instance) throws IOException {
        holds.merge(instance, 1, Integer::sum);
        Files.writeString(controls.resolve(instance + ".held"), "");
        Await.until(instance + " is gone", () -> {
            // A shell that had passed the hold is about to become the process.
            boolean starting = ProcessHandle.allProcesses().anyMatch(process -> isStarting(process, instance));
            Optional<ProcessHandle> process = find(instance);
            if (process.isPresent()) {
                expectExit(instance);
                process.get().destroyForcibly();
            }
            return !starting && process.isEmpty();
        });
    }

    private boolean isStarting(ProcessHandle process, Instance instance) {
        String command = process.info().commandLine().orElse("");
        return command.endsWith(" run " + instance) && !command.contains(controls.toString());
    }

    synchronized void release(Instance instance) throws IOException {
        if (holds.merge(instance, -1, Integer::sum) == 0) {
            Files.delete(controls.resolve(instance + ".held"));
        }
    }

    synchronized boolean isHeld(Instance instance) {
        return holds.getOrDefault(instance, 0) > 0;
    }

    /** Sends SIGTERM, and returns the process that got it. */
    Optional<ProcessHandle> terminate(Instance instance) throws IOException {
        Optional<ProcessHandle> process = find(instance);
        if (process.isPresent()) {
            expectExit(instance);
            process.get().destroy();
        }
        return process;
    }

    /** Sends a signal, unless the process is down. */
    void signal(Instance instance, String signal) throws IOException {
        find(instance).ifPresent(process -> new Program(Path.of("/bin/sh"), controls, Map.of()).call("-c",
                "kill -" + signal + " " + process.pid()));
    }

    /** The supervisor then restarts the process without a backoff. */
    private void expectExit(Instance instance) throws IOException {
        Files.writeString(run.resolve(instance + ".requested"), "injected fault\n");
    }

    Optional<ProcessHandle> find(Instance instance) throws IOException {
        try {
            return ProcessHandle.of(Long.parseLong(Files.readString(run.resolve(instance + ".pid")).split(" ", -1)[0]));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }
}
