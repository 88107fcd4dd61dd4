package io.myriad.apiserver;

import io.myriad.starter.EmbeddedService;

/** Binds a command line as the service does. */
public final class TestOptions {
    private TestOptions() {}

    public static ApiserverOptions parse(String... arguments) {
        try (EmbeddedService options = EmbeddedService.prepare(new ApiserverFlags(),
                ApiserverOptionsConfiguration.class, arguments)) {
            return options.context().getBean(ApiserverOptions.class);
        }
    }
}
