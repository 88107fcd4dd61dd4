package io.myriad.hollow;

import io.myriad.starter.EmbeddedService;

/** Binds a command line as the service does. */
public final class TestOptions {
    private TestOptions() {}

    public static HollowNodeOptions parse(String... arguments) {
        try (EmbeddedService options = EmbeddedService.prepare(new HollowNodeFlags(),
                HollowNodeOptionsConfiguration.class, arguments)) {
            return options.context().getBean(HollowNodeOptions.class);
        }
    }
}
