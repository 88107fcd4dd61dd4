package io.myriad.dashboard.controlplane;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.node.MissingNode;

import io.myriad.analysis.Views;
import io.myriad.api.StatusException;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;

/** Finds the leaders and API servers of any Kubernetes by their Leases, which do not reveal standby replicas. */
public record LeaseProbe(ApiClient client, InstantSource clock) implements Probe {
    private static final Map<String, String> SERVICES = Map.of("kube-controller-manager", "controller",
            "kube-scheduler", "scheduler");
    private static final int LEASES_MAX = 200;
    /** API servers renew their Leases every 10 s, although these last for an hour. */
    private static final long AGE_SECONDS_MAX = 60;

    @Override
    public List<Reading> read() {
        try {
            return client.list(ApiPath.of(Resources.LEASES).in("kube-system"), Selection.ALL, LEASES_MAX, "").items()
                    .stream()
                    .filter(lease -> SERVICES.containsKey(lease.name())
                            || lease.labels().containsKey("apiserver.kubernetes.io/identity"))
                    .map(this::reading).toList();
        } catch (StatusException | TransportException e) {
            return List.of(new Reading("apiserver", client.servers().getFirst().getAuthority(), "",
                    "cannot list Leases: " + e.getMessage(), MissingNode.getInstance()));
        }
    }

    private Reading reading(ApiObject lease) {
        ObjectView spec = Views.of(lease).at("spec");
        String holder = spec.at("holderIdentity").text();
        Instant renewed = spec.at("renewTime").time();
        boolean held = !holder.isEmpty() && renewed != null && renewed
                .plusSeconds(Math.min(AGE_SECONDS_MAX, spec.at("leaseDurationSeconds").integer()))
                .isAfter(clock.instant());
        boolean elected = SERVICES.containsKey(lease.name());
        String role = elected ? "leader" : "active";
        return new Reading(SERVICES.getOrDefault(lease.name(), "apiserver"),
                elected && !holder.isEmpty() ? holder : lease.name(),
                held ? role : "", held ? "" : "its Lease is not renewed", MissingNode.getInstance());
    }
}
