package io.myriad.allinone;

import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.actuate.web.WebFluxEndpointManagementContextConfiguration;
import org.springframework.context.annotation.Import;

/** Maps the Actuator's endpoints in the context of the process, whatever {@code management.server.*} says. */
@AutoConfiguration(after = {WebEndpointAutoConfiguration.class, HealthEndpointAutoConfiguration.class})
@Import(WebFluxEndpointManagementContextConfiguration.class)
final class EndpointRoutesAutoConfiguration {}
