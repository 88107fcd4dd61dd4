package io.myriad.whatif.copy;

import java.util.function.Supplier;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.control.client.ApiClient;
import io.myriad.whatif.change.Settling;
import io.myriad.whatif.manifest.References;
import io.myriad.whatif.source.Source;

/**
 * The parts of a running copy that a deployment needs.
 *
 * @param source what the copy had before the deployment
 */
public record Workspace(ApiClient client, Source source, LiveObjects objects, References references, Settling settling,
        Supplier<ClusterSnapshot> snapshots) {}
