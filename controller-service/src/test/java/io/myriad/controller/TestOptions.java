package io.myriad.controller;

import io.myriad.starter.EmbeddedService;

/** Binds a command line as the service does. */
public final class TestOptions {
    private TestOptions() {}

    public static ControllerOptions parse(String... arguments) {
        try (EmbeddedService options = EmbeddedService.prepare(new ControllerFlags(),
                ControllerOptionsConfiguration.class, arguments)) {
            return options.context().getBean(ControllerOptions.class);
        }
    }
}
