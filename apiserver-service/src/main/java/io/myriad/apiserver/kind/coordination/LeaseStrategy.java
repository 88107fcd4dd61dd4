package io.myriad.apiserver.kind.coordination;

import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;

/** The strategy of Leases. */
public final class LeaseStrategy {
    private LeaseStrategy() {}

    public static Strategy create() {
        return DeclaredStrategy.plain().createsOnUpdate().conditionalUpdates().renewed("spec", "renewTime")
                .rules(check -> {
                    Check spec = check.at("spec");
                    Check seconds = spec.at("leaseDurationSeconds");
                    if (seconds.present() && seconds.number() <= 0) {
                        seconds.invalid("must be greater than 0");
                    }
                    spec.at("leaseTransitions").min(0);
                });
    }
}
