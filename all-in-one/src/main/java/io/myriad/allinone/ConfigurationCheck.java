package io.myriad.allinone;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.myriad.management.ServiceApplication;

/**
 * Validates the flags of services and the files that they name, by preparing each service without starting it. Standard
 * input has the {@link Arguments}. If something is invalid, the exit code is 1, and the last line of standard error says
 * what.
 */
public final class ConfigurationCheck {
    private ConfigurationCheck() {}

    /** Runs the check. */
    public static void main(String... none) throws IOException, ServiceStartException {
        Optional<String> problem = problem(
                Arguments.parse(new String(System.in.readAllBytes(), StandardCharsets.UTF_8)));
        problem.ifPresent(System.err::println);
        System.exit(problem.isPresent() ? 1 : 0);
    }

    /** The first problem, in one line that begins with the service's name. */
    static Optional<String> problem(Arguments arguments) {
        for (ServiceDefinition service : Services.ALL) {
            Arguments.Section section = arguments.sections().get(service.name());
            if (section == null) {
                continue;
            }
            List<String> flags = new ArrayList<>(section.flags());
            flags.add("--management-port=0"); // the running service has its port
            try {
                service.factory().create(flags).close();
            } catch (RuntimeException e) {
                return Optional.of(service.name() + ": " + ServiceApplication.reason(e).replaceAll("\\s*\\R\\s*", " "));
            }
        }
        return Optional.empty();
    }
}
