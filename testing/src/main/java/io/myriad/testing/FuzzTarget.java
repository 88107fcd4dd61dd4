package io.myriad.testing;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

/**
 * A parser under test, for Jazzer ({@code system-tests/fuzz}) and for regression tests. Subclasses are named
 * {@code *FuzzTest} and have a constructor without arguments.
 *
 * <p>The inputs of a target are its {@link #examples} and the files in the resource directory {@code CLASSInputs} beside
 * it. They seed the fuzzer, and every build replays them within the limits of {@link FuzzBudget}.
 */
public abstract class FuzzTarget {
    /** Ends the replay of an input that never returns. */
    private static final Duration REPLAY_TIMEOUT = Duration.ofMinutes(2);

    /**
     * Passes the input to the parser on the calling thread, and catches the parser's documented error. Whatever this
     * method throws is a finding.
     */
    protected abstract void accept(byte[] input) throws Exception;

    /** Valid inputs, and findings that are shorter as code than as files, such as {@code "[".repeat(60_000)}. */
    protected List<String> examples() {
        return List.of();
    }

    /** The same for binary formats. */
    protected List<byte[]> binaryExamples() throws Exception {
        return List.of();
    }

    /** The input as UTF-8 text. */
    protected static String text(byte[] input) {
        return new String(input, StandardCharsets.UTF_8);
    }

    @TestFactory
    final Stream<DynamicTest> acceptsOrRejectsEachInputWithinTheBudget() throws Exception {
        Map<String, byte[]> inputs = inputs();
        assertFalse(inputs.isEmpty(), "a fuzz target needs at least one input");
        FuzzBudget budget = new FuzzBudget(this);
        return inputs.entrySet().stream().map(input -> DynamicTest.dynamicTest(input.getKey(),
                () -> assertTimeoutPreemptively(REPLAY_TIMEOUT, () -> budget.run(input.getValue()))));
    }

    /** All inputs, by a name that is valid for a file. */
    final Map<String, byte[]> inputs() throws Exception {
        Map<String, byte[]> inputs = new LinkedHashMap<>();
        for (String example : examples()) {
            inputs.put("example-" + inputs.size(), example.getBytes(StandardCharsets.UTF_8));
        }
        for (byte[] example : binaryExamples()) {
            inputs.put("example-" + inputs.size(), example);
        }
        for (Path file : inputFiles()) {
            inputs.put(file.getFileName().toString(), Files.readAllBytes(file));
        }
        return inputs;
    }

    private List<Path> inputFiles() throws IOException, URISyntaxException {
        URL directory = getClass().getResource(getClass().getSimpleName() + "Inputs");
        if (directory == null) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(Path.of(directory.toURI()))) {
            return files.sorted().toList();
        }
    }

    /** An instance of the subclass with this name. */
    static FuzzTarget named(String className) throws ReflectiveOperationException {
        var constructor = Class.forName(className).asSubclass(FuzzTarget.class).getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }
}
