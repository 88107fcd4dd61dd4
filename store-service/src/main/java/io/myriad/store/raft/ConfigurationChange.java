package io.myriad.store.raft;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;

import org.jspecify.annotations.Nullable;

/**
 * The next step from the current Raft configuration to the desired one. Each step makes one kind of change. A learner
 * is not promoted in a single step: JRaft 1.4 would keep its replicator in learner mode and not count its
 * acknowledgements.
 *
 * @param voters IDs of the voting members after the step
 * @param learners IDs of the learners after the step
 */
record ConfigurationChange(Set<Long> voters, Set<Long> learners) {

    /**
     * Returns the next step, or null if none is needed or possible now.
     *
     * @param connected tests whether a member is reachable. An unreachable member is not made a voter, because it could
     *         not catch up
     */
    static @Nullable ConfigurationChange next(ConfigurationChange now, Collection<Long> voters,
            Collection<Long> learners,
            LongPredicate connected) {
        Set<Long> keptLearners = new TreeSet<>(now.learners);
        keptLearners.retainAll(learners);
        if (keptLearners.size() < now.learners.size()) {
            return new ConfigurationChange(now.voters, keptLearners);
        }
        Set<Long> keptVoters = new TreeSet<>(now.voters);
        keptVoters.retainAll(voters);
        if (keptVoters.size() < now.voters.size() && !keptVoters.isEmpty()) {
            return new ConfigurationChange(keptVoters, now.learners);
        }
        Set<Long> withLearners = new TreeSet<>(now.learners);
        withLearners.addAll(learners);
        if (withLearners.size() > now.learners.size()) {
            return new ConfigurationChange(now.voters, withLearners);
        }
        for (long voter : voters) {
            if (!now.voters.contains(voter) && connected.test(voter)) {
                Set<Long> withVoter = new TreeSet<>(now.voters);
                withVoter.add(voter);
                return new ConfigurationChange(withVoter, now.learners);
            }
        }
        return null;
    }
}
