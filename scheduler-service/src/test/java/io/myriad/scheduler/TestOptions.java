package io.myriad.scheduler;

import io.myriad.starter.EmbeddedService;

/** Binds a command line as the service does. */
public final class TestOptions {
    private TestOptions() {}

    public static SchedulerOptions parse(String... arguments) {
        try (EmbeddedService options = EmbeddedService.prepare(new SchedulerFlags(),
                SchedulerOptionsConfiguration.class, arguments)) {
            return options.context().getBean(SchedulerOptions.class);
        }
    }
}
