package io.myriad.cli.store;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.myriad.terminal.UserError;

/**
 * The states of a store's members, from which the member to recover from is chosen.
 *
 * @param states by member name
 */
record Survey(Map<String, State> states) {

    sealed interface State {}

    /** The member runs with its data. */
    record HasData(boolean knowsLeader, long revision) implements State {}

    /** The member has reported that its data is missing or damaged. */
    record LacksData() implements State {}

    /** The member did not respond, so it may have newer data than all others. */
    record Unknown(String cause) implements State {}

    /** Whether asking again cannot help. A member knows its leader for a few seconds after the quorum is lost. */
    boolean isConclusive(Optional<String> chosen) {
        boolean quorum = withData().size() > states.size() / 2;
        return hasLeader()
                ? quorum
                : chosen.map(name -> !(states.get(name) instanceof Unknown)).orElseGet(() -> !hasUnknown());
    }

    List<String> withData() {
        return states.entrySet().stream().filter(each -> each.getValue() instanceof HasData).map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the member to continue from. Without a choice, it must be the only one that may have data.
     *
     * @throws UserError if there is none, or if the store needs no recovery
     */
    String survivor(Optional<String> chosen) {
        List<String> candidates = withData();
        if (hasLeader()) {
            throw refusal("the store has a quorum, and members that lack data rejoin by themselves");
        }
        if (candidates.isEmpty()) {
            throw refusal("no member runs with complete data; start one that has it, or restore a snapshot into a new"
                    + " installation");
        }
        if (chosen.isPresent()) {
            if (!candidates.contains(chosen.get())) {
                throw refusal("--member must name a member that runs with its data");
            }
            return chosen.get();
        }
        if (hasUnknown() || candidates.size() > 1) {
            throw refusal("several members may have data; start and connect them, which may restore the quorum, or give"
                    + " up the others with --member NAME");
        }
        return candidates.getFirst();
    }

    /**
     * Says which writes are lost if the store continues from a member.
     *
     * @param served the highest revision that an API server is known to have had
     */
    String describeLoss(String survivor, OptionalLong served) {
        long own = states.get(survivor) instanceof HasData data ? data.revision() : 0;
        long known = LongStream.concat(served.stream(), states.values().stream()
                .mapToLong(state -> state instanceof HasData data ? data.revision() : 0)).max().orElse(0);
        String loss = known > own
                ? "Others have seen revision " + known + ", so " + (known - own) + " or more writes may be lost."
                : served.isPresent()
                        ? "No API server that responds has seen a later one, but the very last writes may be lost."
                        : "No API server can tell whether there were later writes; any are lost.";
        return "The store continues from " + survivor + ", which has applied revision " + own + ". "
                + loss
                + "\nNo member's files are deleted.";
    }

    private boolean hasLeader() {
        return states.values().stream().anyMatch(state -> state instanceof HasData data && data.knowsLeader());
    }

    private boolean hasUnknown() {
        return states.values().stream().anyMatch(Unknown.class::isInstance);
    }

    private UserError refusal(String reason) {
        return new UserError("nothing was changed: " + reason + states.entrySet().stream()
                .map(each -> "\n  " + each.getKey() + ": " + describe(each.getValue())).collect(Collectors.joining()));
    }

    private static String describe(State state) {
        return switch (state) {
            case HasData data -> "has data, at revision " + data.revision();
            case LacksData _ -> "its data is missing or damaged";
            case Unknown unknown -> "does not respond (" + unknown.cause() + ")";
        };
    }
}
