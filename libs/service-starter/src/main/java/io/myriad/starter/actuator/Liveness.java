package io.myriad.starter.actuator;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import reactor.core.publisher.Mono;

/**
 * The liveness of the process. It is evaluated on the management server's event loop, so it answers while all worker
 * threads are busy, and it is up during a long startup. It does not depend on other services, since a restart would not
 * help.
 */
final class Liveness implements ReactiveHealthIndicator {
    private final ApplicationAvailability availability;
    private final ServiceLiveness service;

    Liveness(ApplicationAvailability availability, ServiceLiveness service) {
        this.availability = availability;
        this.service = service;
    }

    @Override
    public Mono<Health> health() {
        return Mono.fromSupplier(() -> {
            LivenessState state = availability.getState(LivenessState.class, LivenessState.CORRECT);
            return (state == LivenessState.CORRECT && service.isLive() ? Health.up() : Health.down()).build();
        });
    }
}
