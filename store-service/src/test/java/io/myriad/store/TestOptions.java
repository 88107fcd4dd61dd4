package io.myriad.store;

import java.util.List;
import java.util.Map;

import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.myriad.starter.EmbeddedService;
import io.myriad.store.server.options.MemberOptions;

/** Binds a command line and variables as the service does. */
public final class TestOptions {
    private TestOptions() {}

    static StoreOptions parse(Map<String, String> variables, String... arguments) {
        StandardEnvironment environment = new StandardEnvironment();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name,
                new SystemEnvironmentPropertySource(name, Map.copyOf(variables)));
        try (EmbeddedService options = EmbeddedService.prepare(new StoreFlags(), StoreOptionsConfiguration.class,
                List.of(arguments), environment)) {
            return options.context().getBean(StoreOptions.class);
        }
    }

    public static MemberOptions member(String... arguments) {
        return parse(Map.of(), arguments).member();
    }
}
