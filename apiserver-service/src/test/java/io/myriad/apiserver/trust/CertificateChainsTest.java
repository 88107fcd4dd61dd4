package io.myriad.apiserver.trust;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.apiserver.config.RecordedCase;

/** Every place that verifies a peer gives the verdicts that {@code chains.txt} records of upstream's programs. */
final class CertificateChainsTest {
    private static final String TABLE = "chains.txt";
    private static final Set<String> VERIFIERS_OF_CLIENTS = Set.of("clients", "front proxy", "clients of the store",
            "connecting peers");
    /** BoringSSL ends these handshakes before a trust manager is asked. */
    private static final Map<String, String> DIFFERENCES = Map.of("no-digital-signature",
            "rejected for clients, clients of the store, connecting peers, front proxy, listening peers, the store");

    /** Each kind of verdict, and chains whose verdict depends on the checks of the root. */
    private static final Set<String> SAMPLE = Set.of("direct", "intermediates-in-any-order", "unknown-root",
            "expired-root", "root-is-no-ca", "unpermitted-name", "for-servers", "for-clients", "no-digital-signature",
            "common-name-only", "other-name");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void allChainsInSomePlacesAndSomeInAllGetTheRecordedVerdicts() throws Exception {
        compare(new Programs.Myriad(), chain -> SAMPLE.contains(chain.name()), DIFFERENCES);
    }

    @Test
    @Tag("long")
    void everyPlaceGivesTheRecordedVerdicts() throws Exception {
        compare(new Programs.Myriad(), _ -> true, DIFFERENCES);
    }

    @Test
    @Tag("peers")
    void theVerdictsAreThoseOfUpstream() throws Exception {
        compare(new Programs.Upstream(directory), _ -> true, Map.of());
    }

    private void compare(Programs programs, Predicate<Chain> everywhere, Map<String, String> differences)
            throws Exception {
        List<Chain> chains = RecordedCase.read(getClass(), TABLE).stream().map(Chain::of).toList();
        try (Verifiers verifiers = new Verifiers(programs, chains, everywhere, directory)) {
            Map<String, Map<String, Boolean>> verdicts = verifiers.run();
            RecordedCase.record(getClass(), TABLE, line -> {
                String name = line.columns().getFirst();
                String verdict = summary(verdicts.get(name));
                return verdict.equals(differences.get(name)) ? line.verdict() : verdict;
            });
        }
    }

    private static String summary(Map<String, Boolean> byPlace) {
        if (!byPlace.containsValue(true) || !byPlace.containsValue(false)) {
            return byPlace.containsValue(true) ? "accepted" : "rejected";
        }
        if (byPlace.keySet().stream().allMatch(place -> byPlace.get(place) == VERIFIERS_OF_CLIENTS.contains(place))) {
            return "accepted only of a client";
        }
        if (byPlace.keySet().stream().allMatch(place -> byPlace.get(place) != VERIFIERS_OF_CLIENTS.contains(place))) {
            return "accepted only of a server";
        }
        return byPlace.keySet().stream().filter(place -> !byPlace.get(place))
                .collect(Collectors.joining(", ", "rejected for ", ""));
    }
}
