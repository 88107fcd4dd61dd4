package io.myriad.allinone;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

import org.springframework.core.env.StandardEnvironment;

import io.myriad.starter.EmbeddedService;
import io.myriad.starter.StartupFailures;

/**
 * Validates the flags of services and the files that they name, by preparing each service without starting it. Standard
 * input has the {@link Arguments}. If something is invalid, the exit code is 1, and the last line of standard error
 * says what.
 */
public final class ConfigurationCheck {
    private ConfigurationCheck() {}

    public static void main(String... none) throws IOException, ServiceStartException {
        Optional<String> problem = problem(
                Arguments.parse(new String(System.in.readAllBytes(), StandardCharsets.UTF_8)));
        problem.ifPresent(System.err::println);
        System.exit(problem.isPresent() ? 1 : 0);
    }

    /** The first problem, in one line that begins with the service's name. */
    static Optional<String> problem(Arguments arguments) {
        for (Services.Entry service : Services.ALL) {
            Arguments.Section section = arguments.sections().get(service.name());
            if (section == null) {
                continue;
            }
            try {
                EmbeddedService.prepare(service.flags().get(), service.configuration(), section.flags(),
                        new StandardEnvironment()).close();
            } catch (RuntimeException e) {
                return Optional.of(service.name() + ": " + StartupFailures.describe(e));
            }
        }
        return Optional.empty();
    }
}
