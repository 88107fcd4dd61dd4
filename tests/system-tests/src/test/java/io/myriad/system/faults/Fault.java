package io.myriad.system.faults;

import java.util.List;
import java.util.Map;

/** A fault that begins, lasts while others begin, and is healed. */
sealed interface Fault {
    /** Returns the processes that need not work while the fault lasts. */
    List<Instance> impaired();

    /** SIGKILL. The healing starts the processes in this order, each some time after the one before it is up. */
    record Kill(List<Instance> victims, int gapMillis) implements Fault {
        @Override
        public List<Instance> impaired() {
            return victims;
        }
    }

    /** SIGSTOP. */
    record Pause(Instance victim) implements Fault {
        @Override
        public List<Instance> impaired() {
            return List.of(victim);
        }
    }

    /** The connections that a partition affects, as seen from its victim. */
    enum Direction {
        BOTH, OUTGOING, INCOMING
    }

    /** Packets are dropped, or else answered with a reset. */
    record Partition(Instance victim, List<Instance> others, Direction direction, boolean dropped) implements Fault {
        @Override
        public List<Instance> impaired() {
            return List.of(victim);
        }
    }

    /** Each fsync of a member takes this long. A slow leader delays all writes. */
    record SlowDisk(Instance victim, int syncMillis) implements Fault {
        @Override
        public List<Instance> impaired() {
            return Instance.STORES;
        }
    }

    /** The disks of these members have only this much room. One full member may refuse the writes of all clients. */
    record FullDisk(List<Instance> victims, int freeMebibytes) implements Fault {
        @Override
        public List<Instance> impaired() {
            return Instance.STORES;
        }
    }

    /** Members are killed together, lose files, and start again as soon as no other fault keeps them down. */
    record FileLoss(Map<Instance, Damage> damage) implements Fault {
        @Override
        public List<Instance> impaired() {
            return List.copyOf(damage.keySet());
        }

        boolean losesQuorum() {
            return damage.size() > 1;
        }

        /** Whether the members cannot tell the loss from a new installation. */
        boolean leavesNothing() {
            return damage.size() == Instance.STORES.size()
                    && damage.values().stream().allMatch(Damage.EVERYTHING_DELETED::equals);
        }
    }

    /** SIGTERM for one process after another, each when the one before it is ready again. */
    record RollingRestart(List<Instance> order) implements Fault {
        @Override
        public List<Instance> impaired() {
            return order;
        }
    }

    /** {@code myriad snapshot restore}, with a snapshot from before the episode. */
    record Restore() implements Fault {
        @Override
        public List<Instance> impaired() {
            return Instance.ALL;
        }
    }

    /** A job of the manual, whose commands go on while other faults begin and end. */
    enum Maintenance implements Fault {
        ROTATE_AUTHORITIES, RESIZE, ROTATE_ENCRYPTION_KEY;

        List<String> commands() {
            return switch (this) {
                case ROTATE_AUTHORITIES -> List.of("rotate ca", "rotate ca --finish --force");
                case RESIZE -> List.of("scale cluster --stores=5", "scale cluster --stores=3");
                case ROTATE_ENCRYPTION_KEY -> List.of("encrypt --export=keys.yaml");
            };
        }

        @Override
        public List<Instance> impaired() {
            return Instance.ALL;
        }
    }

    /** Only this API server has the new encryption key. The healing gives it to the other one too. */
    record Encryption(Instance server) implements Fault {
        @Override
        public List<Instance> impaired() {
            return List.of();
        }
    }

    /** An owner is stored in an API version that is no longer served, as after an import from etcd. */
    record OldEncoding() implements Fault {
        @Override
        public List<Instance> impaired() {
            return List.of();
        }
    }
}
