package io.myriad.allinone;

import java.util.List;
import java.util.function.Supplier;

import io.myriad.apiserver.ApiserverConfiguration;
import io.myriad.apiserver.ApiserverFlags;
import io.myriad.controller.ControllerConfiguration;
import io.myriad.controller.ControllerFlags;
import io.myriad.hollow.HollowNodeConfiguration;
import io.myriad.hollow.HollowNodeFlags;
import io.myriad.scheduler.SchedulerConfiguration;
import io.myriad.scheduler.SchedulerFlags;
import io.myriad.starter.flags.ServiceFlags;
import io.myriad.store.StoreConfiguration;
import io.myriad.store.StoreFlags;

/** The services that this process can run. */
final class Services {
    /**
     * A service and its Spring configuration.
     *
     * @param dependencies the names of the services that must start first
     */
    record Entry(String name, List<String> dependencies, Supplier<ServiceFlags> flags, Class<?> configuration) {}

    /** Each comes after its dependencies. */
    static final List<Entry> ALL = List.of(new Entry("store", List.of(), StoreFlags::new, StoreConfiguration.class),
            new Entry("apiserver", List.of("store"), ApiserverFlags::new, ApiserverConfiguration.class),
            new Entry("controller", List.of("apiserver"), ControllerFlags::new, ControllerConfiguration.class),
            new Entry("scheduler", List.of("apiserver"), SchedulerFlags::new, SchedulerConfiguration.class),
            new Entry("hollow-nodes", List.of("apiserver"), HollowNodeFlags::new, HollowNodeConfiguration.class));

    private Services() {}
}
