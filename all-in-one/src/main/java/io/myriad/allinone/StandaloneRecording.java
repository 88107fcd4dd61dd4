package io.myriad.allinone;

import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

/**
 * Runs all of Spring Boot's auto-configurations while the startup cache is recorded. Services in processes of their own
 * evaluate them, and use the same cache.
 */
@EnableAutoConfiguration
final class StandaloneRecording {
    /** Starts an application without beans of its own. It is never closed, since that would stop Reactor's threads. */
    static void run() {
        new SpringApplicationBuilder(StandaloneRecording.class).bannerMode(Banner.Mode.OFF).registerShutdownHook(false)
                .run("--server.address=127.0.0.1", "--server.port=0", "--management.server.port=",
                        "--management.endpoints.web.exposure.include=health,info,metrics,prometheus,loggers,env");
    }
}
