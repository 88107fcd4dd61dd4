package io.myriad.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/** The entry points that Jazzer calls, for any {@link FuzzTarget}. */
public final class FuzzDriver {
    private static @Nullable FuzzBudget budget;

    private FuzzDriver() {}

    /**
     * Creates the target and adds its inputs to the corpus.
     *
     * @param arguments the target's class, and the directory of the corpus
     */
    public static void fuzzerInitialize(String[] arguments) throws Exception {
        FuzzTarget target = FuzzTarget.named(arguments[0]);
        for (Map.Entry<String, byte[]> input : target.inputs().entrySet()) {
            Files.write(Path.of(arguments[1], input.getKey()), input.getValue());
        }
        budget = new FuzzBudget(target);
    }

    /** Runs one input. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Objects.requireNonNull(budget).run(input);
    }
}
