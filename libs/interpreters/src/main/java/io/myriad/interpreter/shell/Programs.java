package io.myriad.interpreter.shell;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

import io.myriad.interpreter.shell.process.Program;
import io.myriad.interpreter.shell.tool.Tools;

/** The programs of simulated containers, by name: the {@link Tools}, the shells, and those about processes. */
final class Programs {
    static final Map<String, Program> TABLE = withTools(Map.ofEntries(
            Map.entry("sh", ShellProgram::run), Map.entry("bash", ShellProgram::run),
            Map.entry("ash", ShellProgram::run), Map.entry("dash", ShellProgram::run),
            Map.entry("pwd",
                    invocation -> invocation.print(invocation.sandbox().nameOf(invocation.directory()) + "\n")),
            Map.entry("env", ProcessPrograms::env), Map.entry("printenv", ProcessPrograms::printEnvironment),
            Map.entry("hostname", ProcessPrograms::hostname), Map.entry("whoami", ProcessPrograms::whoAmI),
            Map.entry("id", ProcessPrograms::id), Map.entry("sleep", ProcessPrograms::sleep),
            Map.entry("pause", ProcessPrograms::pause), Map.entry("timeout", ProcessPrograms::timeout),
            Map.entry("kill", invocation -> invocation.sandbox().jobs.kill(invocation))));

    private Programs() {}

    private static Map<String, Program> withTools(Map<String, Program> programs) {
        Map<String, Program> all = new HashMap<>(Tools.TABLE);
        all.putAll(programs);
        return Map.copyOf(all);
    }

    static SortedSet<String> names() {
        return new TreeSet<>(TABLE.keySet());
    }
}
