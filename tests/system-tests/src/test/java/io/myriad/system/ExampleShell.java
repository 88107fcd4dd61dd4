package io.myriad.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.myriad.testing.Await;
import io.myriad.testing.DocExample;
import io.myriad.testing.Peers;

import static org.assertj.core.api.Assertions.assertThat;

/** A reader's terminal: a directory with {@code ./myriad}, the real kubectl, and at most one cluster. */
final class ExampleShell implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    /** A line, or all lines up to the end of its here document. */
    private static final Pattern COMMAND = Pattern.compile("(?m)^.*<<'?EOF'?\n(?s:.*?)^EOF$|^.+$");

    private final Path directory;
    private final MyriadCommand myriad;
    private final Program bash;

    ExampleShell(Path home) throws IOException, InterruptedException {
        myriad = new MyriadCommand(home);
        myriad.run("help"); // builds the product, which takes longer than a command of an example may
        directory = Files.createDirectories(home.resolve("examples"));
        Path script = Files.writeString(directory.resolve("myriad"),
                "#!/bin/sh\nexec '%s' \"$@\"\n".formatted(MyriadCommand.checkout().resolve("myriad")));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Map<String, String> variables = new HashMap<>(MyriadCommand.TRAINING);
        variables.put("MYRIAD_HOME", home.resolve("myriad").toString());
        variables.put("KUBECONFIG", myriad.kubeconfig().toString());
        variables.put("KUBECACHEDIR", home.resolve("cache").toString());
        variables.put("PATH", Peers.program("kubectl").getParent() + ":" + System.getenv("PATH"));
        bash = new Program(Path.of("bash"), directory, variables, "-c");
    }

    /** The commands of an example. In a transcript, these are the lines with a prompt. */
    static List<String> commands(DocExample example) {
        if (example.text().startsWith("$ ")) {
            return example.text().lines().filter(line -> line.startsWith("$ ")).map(line -> line.substring(2)).toList();
        }
        return COMMAND.matcher(example.text()).results().map(MatchResult::group).toList();
    }

    /** Replaces the cluster by the one that a command creates. */
    void create(String command) {
        call("./myriad delete cluster");
        run(command);
        await("kubectl get serviceaccount default -o name", "serviceaccount/default");
    }

    void save(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(String command) {
        return bash.run(command).strip();
    }

    Program.Output call(String command) {
        return bash.call(command);
    }

    /** Starts a command that runs until it is closed. */
    Running start(String command) throws IOException {
        return bash.start(Files.createTempFile(directory, "output", ".txt"), "exec " + command);
    }

    /** Waits until the output of a command matches a regular expression. */
    void await(String command, String expected) {
        Await.until(command + " prints " + expected, PATIENCE, () -> {
            String output = run(command);
            if (!output.matches(expected)) {
                throw new IllegalStateException("it prints " + output);
            }
            return true;
        });
    }

    /** Waits until fields of objects match a regular expression. */
    void awaitFields(String objects, String jsonPath, String expected) {
        await("kubectl get " + objects + " -o jsonpath='" + jsonPath + "'", expected);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        myriad.call("delete", "cluster");
    }
}
