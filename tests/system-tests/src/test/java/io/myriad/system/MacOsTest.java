package io.myriad.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** A cluster on the code path for macOS: no /proc, no setsid, bash as sh, and the output format of Apple's ps. */
final class MacOsTest {
    /** Apple's ps pads a start time to 28 characters, and formats it for the locale. */
    private static final String PS = """
            #!/bin/sh
            text=$(/bin/ps "$@") || exit 1
            case "$* ${LC_ALL:-$LANG}" in
              *lstart*de_DE*) printf '%-28s\\n' "So ${text#* }" ;;
              *lstart*) printf '%-28s\\n' "$text" ;;
              *) echo "$text" ;;
            esac
            """;
    /** Linux machines often have none. The last argument is the PID. */
    private static final String LSOF = """
            #!/bin/sh
            for pid; do :; done
            printf 'p%s\\nfcwd\\nn%s\\n' "$pid" "$(readlink "/proc/$pid/cwd")"
            """;

    @TempDir
    private Path home;

    @Test
    void findsItsProcessesInEveryTimeZoneAndLocale() throws Exception {
        new MyriadCommand(home).run("build");
        Program myriad = new Program(MyriadCommand.checkout().resolve("myriad"), home, MyriadCommand.TRAINING)
                .within(MyriadCommand.LIMIT).with("MYRIAD_HOME", home.resolve("myriad").toString())
                .with("KUBECONFIG", home.resolve("kubeconfig").toString()).with("MYRIAD_TEST_NO_PROC", "true")
                .with("PATH", tools().toString()).with("JAVA_HOME", System.getProperty("java.home"))
                .with("LC_ALL", "").with("LC_CTYPE", "");
        Program berlin = myriad.with("TZ", "CET-1").with("LANG", "de_DE.UTF-8");
        Program delhi = myriad.with("TZ", "IST-5:30").with("LANG", "C.UTF-8");
        try {
            berlin.run("create", "cluster", "--nodes", "1", "--wait", "4m");
            assertThat(delhi.run("status")).contains("Cluster myriad: running", " MiB");
            List<ProcessHandle> created = processes();
            assertThat(created).as("supervisor, watcher and JVM").hasSizeGreaterThanOrEqualTo(3);
            assertThat(group(created.getFirst())).isNotEqualTo(group(ProcessHandle.current()));

            delhi.run("restart", "apiserver", "--kill", "--wait", "4m");
            assertThat(berlin.run("status")).contains("Cluster myriad: running");
            assertThat(processes()).as("another JVM").anyMatch(process -> !created.contains(process));

            delhi.run("stop");
            assertThat(berlin.run("status")).contains("Cluster myriad: stopped");
            assertThat(processes()).isEmpty();
        } finally {
            myriad.call("delete", "cluster");
            processes().forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Returns a directory with the programs that the command runs, changed to resemble those of macOS. */
    private Path tools() throws IOException {
        Path tools = Files.createDirectory(home.resolve("bin"));
        for (Map.Entry<String, String> script : Map.of("ps", PS, "lsof", LSOF).entrySet()) {
            Files.writeString(tools.resolve(script.getKey()), script.getValue()).toFile().setExecutable(true);
        }
        new Program(Path.of("sh"), tools, Map.of()).run("-c", """
                for program in bash cat date find grep head mkdir mv readlink rm sed sleep sort tail touch tr; do
                  ln -s "$(command -v $program)" .
                done
                ln -s bash sh""");
        return tools;
    }

    private List<ProcessHandle> processes() {
        String cluster = home.resolve("myriad/clusters").toString();
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(cluster)).toList();
    }

    private String group(ProcessHandle process) {
        return new Program(Path.of("ps"), home, Map.of()).run("-o", "pgid=", "-p", Long.toString(process.pid()));
    }
}
