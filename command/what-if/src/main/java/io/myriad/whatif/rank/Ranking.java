package io.myriad.whatif.rank;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.Workload;
import io.myriad.scheduler.core.Profile;
import io.myriad.terminal.UserError;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.verdict.Assessment;
import io.myriad.whatif.verdict.Doubt;
import io.myriad.whatif.verdict.Findings;
import io.myriad.whatif.verdict.Footprint;
import io.myriad.whatif.verdict.Unknown;

/** Answers {@code --lose-each}: screens every zone or node, and simulates the loss of the worst on full copies. */
public final class Ranking {
    /** With this many candidates or fewer, all are confirmed. */
    static final int ALL_CONFIRMED_MAX = 4;
    static final int CONFIRMED_MAX = 8;

    /** Simulates losses on full copies. */
    public interface Copies {
        /**
         * Loses the nodes of a selector.
         *
         * @param refused receives the workloads whose new pods the API server refuses; null if they are not wanted
         */
        Outcome lose(String name, List<String> selectors, @Nullable Consumer<Set<Workload>> refused)
                throws IOException, InterruptedException;
    }

    private final Source source;
    private final Assessment assessment;
    private final boolean byZone;
    private final Map<String, Set<String>> candidates;
    private final Screening screening;
    private final Map<String, Findings.Rank> ranks = new HashMap<>();
    private final List<Doubt> doubts = new ArrayList<>();
    private Set<Workload> refused = Set.of();

    /** The worst outcome, and the findings for all. */
    public record Result(Outcome outcome, Findings findings) {}

    /** @param unit {@code zone} or {@code node} */
    public Ranking(Source source, String unit, Assessment assessment, List<Profile> profiles, RandomGenerator random) {
        this.source = source;
        this.assessment = assessment;
        this.byZone = unit.equals("zone");
        this.candidates = source.snapshot().nodes().values().stream().filter(node -> !byZone || !node.zone().isEmpty())
                .collect(Collectors.groupingBy(byZone ? NodeInfo::zone : NodeInfo::name, TreeMap::new,
                        Collectors.mapping(NodeInfo::name, Collectors.toSet())));
        if (candidates.isEmpty()) {
            throw new UserError(byZone
                    ? "--lose-each: no node has the label " + NodeInfo.ZONE_LABEL + "; use --lose-each node"
                    : "--lose-each: the cluster has no nodes");
        }
        this.screening = new Screening(source, profiles, random);
        screen();
    }

    private void screen() {
        candidates.forEach((name, nodes) -> ranks.put(name, screening.of(name, nodes, refused)));
    }

    public Result run(Copies copies) throws IOException, InterruptedException {
        Result worst = null;
        Findings.Rank worstRank = null;
        for (int confirmed = 0; confirmed < CONFIRMED_MAX; confirmed++) {
            Optional<Findings.Rank> next = unconfirmed().findFirst();
            if (next.isEmpty() || (worstRank != null && !needsConfirmation(next.get(), worstRank))) {
                break;
            }
            String name = next.get().name();
            boolean asksAdmission = confirmed == 0 && candidates.size() > ALL_CONFIRMED_MAX;
            Outcome outcome = copies.lose(name, List.of(byZone ? NodeInfo.ZONE_LABEL + "=" + name : name),
                    asksAdmission ? workloads -> refused = workloads : null);
            if (asksAdmission && !refused.isEmpty()) {
                screen();
            }
            Result result = new Result(outcome, assessment.of(outcome));
            Findings.Rank rank = result.findings.rank(name);
            ranks.put(name, rank);
            doubts.addAll(Assessment.uncertainSteps(outcome));
            int order = worst == null ? 1 : Boolean.compare(hasNewProblems(result), hasNewProblems(worst));
            if (order > 0
                    || (order == 0 && worstRank != null && Findings.Rank.WORST_FIRST.compare(rank, worstRank) < 0)) {
                worst = result;
                worstRank = rank;
            }
        }
        return conclude(Objects.requireNonNull(worst).outcome, Objects.requireNonNull(worstRank));
    }

    private static boolean hasNewProblems(Result result) {
        return result.findings.problems().stream().anyMatch(problem -> !problem.preexisting());
    }

    private Stream<Findings.Rank> unconfirmed() {
        return ranks.values().stream().filter(rank -> !rank.confirmed()).sorted(Findings.Rank.WORST_FIRST);
    }

    private boolean needsConfirmation(Findings.Rank screened, Findings.Rank worst) {
        return candidates.size() <= ALL_CONFIRMED_MAX
                || (screened.hasDamage() && Findings.Rank.WORST_FIRST.compare(screened, worst) < 0);
    }

    private Result conclude(Outcome outcome, Findings.Rank worst) {
        long open = unconfirmed().filter(Findings.Rank::hasDamage).count();
        if (open > 0 && !worst.hasDamage()) {
            doubts.add(new Doubt(Unknown.Kind.UNSETTLED, "the screening found damage in " + open
                    + " more losses, which no copy has confirmed; try them with --lose"));
        }
        if (!source.unstarted().isEmpty() && unconfirmed().findAny().isPresent()) {
            doubts.add(new Doubt(Unknown.Kind.ABSENT,
                    "the source has manifests of workloads without their pods, so the screening cannot tell which losses would hit them"));
        }
        List<Findings.Rank> ranking = Stream.concat(Stream.of(worst),
                ranks.values().stream().filter(rank -> !rank.equals(worst)).sorted(Findings.Rank.WORST_FIRST)).toList();
        return new Result(outcome,
                assessment.of(outcome, Footprint.ofEach(source, candidates.values()), doubts, ranking));
    }
}
