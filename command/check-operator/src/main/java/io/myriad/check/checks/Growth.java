package io.myriad.check.checks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Listing;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;

/** The rules for what grows with a cluster or with the number of samples. */
final class Growth {
    /** Less growth does not stand out from the variation between runs, and from a cache of metadata. */
    private static final long NOTABLE_BYTES = 32L << 20;
    private static final long NOTABLE_TRANSFER_BYTES = 1L << 20;
    private static final int NOTABLE_REQUESTS = 200;
    /** With four times the samples, linear growth is fourfold, and quadratic growth sixteenfold. */
    private static final int SUPERLINEAR_FACTOR = 10;
    private static final int SHOWN_LISTS = 3;
    private static final int FULL_LISTS = 5;

    private final Evidence evidence;
    private final OptionalLong limitBytes;

    Growth(Evidence evidence, OptionalLong limitBytes) {
        this.evidence = evidence;
        this.limitBytes = limitBytes;
    }

    static String mebibytes(long bytes) {
        return String.format(Locale.ROOT, "%,d MiB", bytes >> 20);
    }

    /** Describes the memory of the two runs beside the limit. */
    String memory(Run small, Run large) {
        return "Memory: " + mebibytes(small.peakBytes()) + " in the small cluster, " + mebibytes(large.peakBytes())
                + " in the large one; " + (limitBytes.isEmpty()
                        ? "the manifests set no limit"
                        : (large.peakBytes() > limitBytes.getAsLong() ? "that exceeds the limit of " : "the limit is ")
                                + mebibytes(limitBytes.getAsLong()));
    }

    /** Finds memory above the container's limit. The circumstances are a phrase such as "with 20 samples". */
    List<Finding> aboveLimit(Run run, String circumstances) {
        if (limitBytes.isEmpty() || run.peakBytes() <= limitBytes.getAsLong()) {
            return List.of();
        }
        List<String> details = new ArrayList<>();
        run.steps().forEach(step -> details.add(mebibytes(step.peakBytes()) + " after " + step.title()));
        details.add("the limit is not enforced here, so a runtime that adapts to it needs a setting such as -Xmx");
        return List.of(Excerpts.suspicion(run, "limit", "the operator's memory exceeds its limit of "
                + mebibytes(limitBytes.getAsLong()) + " " + circumstances, details, List.of()));
    }

    /** Compares the memory in a small cluster, and among unrelated objects. */
    List<Finding> memoryWithCluster(Run small, Run large) {
        List<Finding> findings = new ArrayList<>();
        boolean grows = large.peakBytes() - small.peakBytes() >= NOTABLE_BYTES;
        List<Run.Transfer> growing = large.transfers().entrySet().stream()
                .filter(entry -> entry.getValue()
                        - small.transfers().getOrDefault(entry.getKey(), 0L) >= NOTABLE_TRANSFER_BYTES)
                .sorted(Map.Entry.<Run.Transfer, Long>comparingByValue().reversed()).map(Map.Entry::getKey).toList();
        boolean exceeds = limitBytes.isPresent() && small.peakBytes() <= limitBytes.getAsLong()
                && large.peakBytes() > limitBytes.getAsLong();
        for (Run.Transfer transfer : growing) {
            boolean modest = transfer.metadataOnly() || transfer.collection().resource().equals("nodes");
            if (grows && (!modest || exceeds)) {
                findings.add(Excerpts.suspicion(large, transfer.toString(),
                        "memory grows with unrelated objects, since the operator reads " + transfer,
                        List.of(memory(small, large)), large.calls().stream().filter(call -> !call.isWrite()
                                && call.object().equals(transfer.collection())
                                && call.selector().equals(transfer.selector())).toList()));
            } else {
                evidence.notes.add("the operator reads " + transfer + ", including unrelated objects");
            }
        }
        return findings;
    }

    /** Compares the requests in a small cluster, and among unrelated objects. */
    List<Finding> requestsWithCluster(Run small, Run large) {
        List<Finding> findings = new ArrayList<>();
        Map<String, List<ApiCall>> before = byAction(small);
        byAction(large).forEach((action, calls) -> {
            int few = before.getOrDefault(action, List.of()).size();
            if (calls.size() >= NOTABLE_REQUESTS + 2 * few) {
                // An operator that works through its handlers one by one may reach other resources in another run.
                findings.add(
                        Excerpts.suspicion(large, calls.getFirst().verb(),
                                "requests grow with unrelated objects: " + action,
                                List.of(few + " in the small cluster, " + calls.size() + " in the large one"), calls));
            }
        });
        return findings;
    }

    /** Compares a run with some samples, and one with four times as many. */
    List<Finding> withSamples(Run few, Run many, int fewCount, int manyCount) {
        List<Finding> findings = new ArrayList<>();
        Map<String, List<ApiCall>> before = byAction(few);
        byAction(many).forEach((action, calls) -> {
            int earlier = before.getOrDefault(action, List.of()).size();
            if (calls.size() >= Math.max(NOTABLE_REQUESTS, SUPERLINEAR_FACTOR * earlier)) {
                findings.add(Excerpts.suspicion(many, action,
                        "requests grow faster than the number of samples: " + action,
                        List.of(earlier + " for " + fewCount + " samples, " + calls.size() + " for " + manyCount),
                        calls));
            }
        });
        long fewBytes = few.peakBytes(1) - few.peakBytes(0);
        long manyBytes = many.peakBytes(1) - many.peakBytes(0);
        if (manyBytes >= Math.max(4 * NOTABLE_BYTES, SUPERLINEAR_FACTOR * fewBytes)) {
            findings.add(Excerpts.suspicion(many, "memory", "memory grows faster than the number of samples",
                    List.of("by " + mebibytes(fewBytes)
                            + " for " + fewCount + " samples, by " + mebibytes(manyBytes) + " for " + manyCount),
                    List.of()));
        }
        return findings;
    }

    /** Groups the requests, without retries after conflicts and without Events. */
    private static Map<String, List<ApiCall>> byAction(Run run) {
        return run.calls().stream()
                .filter(call -> call.code() != 409 && !call.has(ApiCall.Trait.INCIDENTAL))
                .collect(Collectors.groupingBy(ApiCall::action, TreeMap::new, Collectors.toList()));
    }

    /** Finds reads that repeat during the quiet period at the end of a step, although nothing changes. */
    List<Finding> polling(Run run, Duration quietPeriod) {
        return Repetition.in(run, quietPeriod, ApiCall::isRead).stream()
                .map(read -> read.asSuspicion("the operator polls: ", run)).toList();
    }

    /** Finds lists of all objects of a resource, beyond the one that precedes each watch. */
    List<Finding> fullLists(Run run) {
        Map<ObjectKey, List<ApiCall>> unselected = run.calls().stream()
                .filter(call -> call.selector().isEmpty() && call.object().namespace().isEmpty()
                        && call.object().name().isEmpty())
                .collect(Collectors.groupingBy(ApiCall::object, TreeMap::new, Collectors.toList()));
        List<Finding> findings = new ArrayList<>();
        unselected.forEach((collection, calls) -> {
            List<ApiCall> lists = calls.stream().filter(call -> call.has(ApiCall.Trait.FIRST_PAGE)).toList();
            if (lists.size() - calls.stream().filter(call -> call.verb().equals("watch")).count() >= FULL_LISTS) {
                findings.add(Excerpts.suspicion(run, "list " + collection,
                        "the operator repeatedly lists all " + collection + " of the cluster",
                        List.of(Listing.count(lists.size(), "list") + " without a selector"),
                        lists.subList(0, SHOWN_LISTS)));
            }
        });
        return findings;
    }
}
