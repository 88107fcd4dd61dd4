package io.myriad.system.faults;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.myriad.system.faults.Fault.Direction;

/** Derives the faults of a run from its seed. */
final class Schedule {
    private record Choice<T>(int weight, Supplier<T> value) {}

    private final SplittableRandom random;

    private Schedule(long seed) {
        random = new SplittableRandom(seed);
    }

    /** The first episode leaves a quorum and an API server, since only writes can show that a watch is behind. An even seed has a third one, with a job. */
    static List<Episode> of(long seed) {
        Schedule schedule = new Schedule(seed);
        Episode tolerable = Stream.generate(schedule::episode).filter(episode -> !episode.writableServers().isEmpty())
                .findFirst().orElseThrow();
        Episode any = schedule.episode();
        Fault.Maintenance[] jobs = Fault.Maintenance.values();
        return seed % 2 == 0
                ? List.of(tolerable, any, schedule.disturbed(jobs[Math.floorMod(seed / 2, jobs.length)]))
                : List.of(tolerable, any);
    }

    private Episode disturbed(Fault.Maintenance job) {
        List<Fault> faults = List.of(job, any(List.of(partition(), kill(), new Fault.Pause(victim()))));
        return new Episode(faults, faults.reversed(), random.nextInt(15_000), random.nextInt(2_000, 8_000));
    }

    private Episode episode() {
        int count = random.nextInt(2, 4);
        List<Fault> faults = new ArrayList<>();
        while (faults.size() < count) {
            Fault fault = fault();
            if (faults.stream().noneMatch(other -> excludes(fault, other) || excludes(other, fault))) {
                faults.add(fault);
            }
        }
        // Storing an object needs a quorum, which the other faults may take away.
        faults.sort(Comparator.comparing(fault -> !(fault instanceof Fault.OldEncoding)));
        return new Episode(List.copyOf(faults), shuffled(faults), random.nextInt(2_500), random.nextInt(2_000, 8_000));
    }

    /** Whether two faults undo each other, or have no single correct outcome together. */
    private static boolean excludes(Fault fault, Fault other) {
        return switch (fault) {
            case Fault.Kill _,Fault.Partition _,Fault.Pause _ -> fault.equals(other);
            case Fault.Restore _ -> other instanceof Fault.Restore || other instanceof Fault.FileLoss;
            default -> fault.getClass().equals(other.getClass());
        };
    }

    /** The faults of the store have the most weight, since data is lost only when several of them meet. */
    private Fault fault() {
        return choose(List.of(new Choice<>(24, this::partition), new Choice<>(18, this::kill),
                new Choice<>(20, this::fileLoss),
                new Choice<>(10, () -> new Fault.Pause(victim())),
                new Choice<>(5, () -> new Fault.SlowDisk(any(Instance.STORES), random.nextInt(200, 4_000))),
                new Choice<>(5, () -> new Fault.FullDisk(some(Instance.STORES), any(List.of(0, 0, 12, 24)))),
                new Choice<>(5, this::rollingRestart), new Choice<>(4, Fault.Restore::new),
                new Choice<>(6, () -> new Fault.Encryption(any(Instance.SERVERS))),
                new Choice<>(3, Fault.OldEncoding::new)));
    }

    private Fault partition() {
        Instance store = any(Instance.STORES);
        Instance server = any(Instance.SERVERS);
        Direction direction = any(List.of(Direction.BOTH, Direction.BOTH, Direction.OUTGOING, Direction.INCOMING));
        boolean dropped = random.nextBoolean();
        List<Instance> everyone = Stream.concat(store.peers().stream(), Instance.SERVERS.stream()).toList();
        return choose(List.of(new Choice<>(5, () -> new Fault.Partition(store, store.peers(), direction, dropped)),
                new Choice<>(1, () -> new Fault.Partition(store, List.of(any(store.peers())), direction, dropped)),
                new Choice<>(1, () -> new Fault.Partition(store, everyone, direction, dropped)),
                new Choice<>(3, () -> new Fault.Partition(server, Instance.STORES, Direction.OUTGOING, dropped)),
                new Choice<>(1, () -> new Fault.Partition(store, List.of(server), Direction.INCOMING, dropped)),
                new Choice<>(2, () -> new Fault.Partition(any(Instance.API_CLIENTS), some(Instance.SERVERS),
                        Direction.OUTGOING, dropped))));
    }

    private Fault kill() {
        List<Instance> victims = choose(List.of(new Choice<>(5, () -> List.of(victim())),
                new Choice<>(1, () -> shuffled(any(Instance.STORES).peers())),
                new Choice<>(4, () -> shuffled(Instance.STORES)),
                new Choice<>(1, () -> shuffled(Instance.ALL.subList(0, 5)))));
        return new Fault.Kill(victims, random.nextInt(3_000));
    }

    private Fault fileLoss() {
        int members = any(List.of(1, 1, 1, 1, 1, 1, 1, 2, 2, 3));
        boolean newDisks = random.nextInt(3) == 0;
        List<Damage> kinds = Stream.of(Damage.values()).filter(kind -> members == 1 || kind.losesState()).toList();
        Map<Instance, Damage> damage = new EnumMap<>(Instance.class);
        for (Instance member : shuffled(Instance.STORES).subList(0, members)) {
            damage.put(member, newDisks ? Damage.EVERYTHING_DELETED : any(kinds));
        }
        return new Fault.FileLoss(damage);
    }

    private Fault rollingRestart() {
        return new Fault.RollingRestart(
                shuffled(any(List.of(Instance.STORES, Instance.STORES, Instance.SERVERS, Instance.CONTROLLERS))));
    }

    private Instance victim() {
        return any(any(List.of(Instance.STORES, Instance.STORES, Instance.SERVERS, Instance.API_CLIENTS)));
    }

    private <T> T choose(List<Choice<T>> choices) {
        return any(choices.stream().flatMap(choice -> Collections.nCopies(choice.weight(), choice).stream()).toList())
                .value().get();
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private <T> List<T> some(List<T> values) {
        return shuffled(values).subList(0, 1 + random.nextInt(values.size()));
    }

    private <T> List<T> shuffled(List<T> values) {
        List<T> copy = new ArrayList<>(values);
        Collections.shuffle(copy, random);
        return List.copyOf(copy);
    }
}
