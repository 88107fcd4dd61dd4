package io.myriad.allinone;

import java.util.List;
import java.util.function.Function;

import io.myriad.apiserver.ApiserverApplication;
import io.myriad.controller.ControllerApplication;
import io.myriad.hollow.HollowNodeApplication;
import io.myriad.management.PreparedService;
import io.myriad.scheduler.SchedulerApplication;
import io.myriad.store.StoreApplication;

/** The services that this process can run. */
final class Services {
    /** Each comes after its dependencies. */
    static final List<ServiceDefinition> ALL = List.of(
            service("store", List.of(), StoreApplication::prepare),
            service("apiserver", List.of("store"), ApiserverApplication::prepare),
            service("controller", List.of("apiserver"), ControllerApplication::prepare),
            service("scheduler", List.of("apiserver"), SchedulerApplication::prepare),
            service("hollow-nodes", List.of("apiserver"), HollowNodeApplication::prepare));

    private Services() {}

    private static ServiceDefinition service(String name, List<String> dependencies,
            Function<String[], PreparedService> prepare) {
        return new ServiceDefinition(name, dependencies, flags -> {
            PreparedService prepared = prepare.apply(flags.toArray(String[]::new));
            return new ServiceDefinition.Instance() {
                @Override
                public void start(Runnable onClosed) {
                    prepared.start();
                    prepared.onClosed(onClosed);
                }

                @Override
                public void close() {
                    prepared.close();
                }
            };
        });
    }
}
