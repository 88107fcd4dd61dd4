package io.myriad.bench.storm;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.bench.Fields;
import io.myriad.bench.YamlFile;
import io.myriad.terminal.UserError;

/**
 * The requests of one client, of which a storm runs many copies.
 *
 * @param source the tree that it was read from
 * @param accounts the number of service accounts among which the copies are divided
 * @param waves the number of groups of copies, which start one after the other
 * @param change a write that an administrator repeats meanwhile, and whose events are timed
 */
public record Agent(JsonNode source, int accounts, int waves, List<AgentRequest> requests,
        Optional<AgentRequest> change) {
    private static final int MAX_FILE_MEBIBYTES = 1;
    private static final int MAX_ACCOUNTS = 10_000;
    private static final int MAX_WAVES = 1_000;
    private static final int MAX_REQUESTS = 50;

    /**
     * Reads the description of an agent.
     *
     * @throws UserError if the file cannot be read or is invalid
     */
    public static Agent read(Path file) {
        return YamlFile.read(file, MAX_FILE_MEBIBYTES, Agent::of);
    }

    static Agent of(Storm storm) {
        try (InputStream in = Objects.requireNonNull(Agent.class.getResourceAsStream("storms.yaml"))) {
            return of(YamlReader.read(in.readAllBytes()).required(storm.key()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Agent of(JsonNode tree) {
        Fields fields = new Fields(tree, "", Set.of("accounts", "waves", "requests", "change"));
        JsonNode requests = tree.path("requests");
        if (!requests.isArray() || requests.isEmpty() || requests.size() > MAX_REQUESTS) {
            throw fields.invalid("requests", "must be a list of 1 to " + MAX_REQUESTS + " requests");
        }
        Optional<AgentRequest> change = tree.optional("change").map(write -> AgentRequest.of(write, "change."));
        if (change.filter(write -> !write.verb().writes() || write.every().isZero()).isPresent()) {
            throw fields.invalid("change", "must be a write with the field 'every'");
        }
        return new Agent(tree, fields.number("accounts", 1, MAX_ACCOUNTS), fields.number("waves", 1, MAX_WAVES),
                IntStream.range(0, requests.size())
                        .mapToObj(index -> AgentRequest.of(requests.get(index), "requests[" + index + "].")).toList(),
                change);
    }

    /** Whether it repeats a request as fast as it can, so that a few copies show the server's capacity. */
    boolean isUnpaced() {
        return requests.stream().anyMatch(request -> request.every().isZero() && !request.staysOpen());
    }
}
