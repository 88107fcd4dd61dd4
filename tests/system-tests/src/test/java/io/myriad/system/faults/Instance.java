package io.myriad.system.faults;

import java.util.List;
import java.util.Locale;

/** The processes of the cluster under test. */
enum Instance {
    STORE_1, STORE_2, STORE_3, APISERVER_1, APISERVER_2, CONTROLLER_1, CONTROLLER_2, SCHEDULER, HOLLOW_NODES;

    static final List<Instance> ALL = List.of(values());
    static final List<Instance> STORES = List.of(STORE_1, STORE_2, STORE_3);
    static final List<Instance> SERVERS = List.of(APISERVER_1, APISERVER_2);
    static final List<Instance> CONTROLLERS = List.of(CONTROLLER_1, CONTROLLER_2);
    static final List<Instance> API_CLIENTS = List.of(CONTROLLER_1, CONTROLLER_2, SCHEDULER, HOLLOW_NODES);

    private static final int FIRST_GROUP = 61_000;

    /** Returns the ID of the Unix group that the process runs in, by which firewall rules recognize its sockets. */
    int group() {
        return FIRST_GROUP + ALL.indexOf(this);
    }

    /** Returns the other members of the store. */
    List<Instance> peers() {
        return STORES.stream().filter(other -> other != this).toList();
    }

    /** Returns the name that the command uses. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
