package io.myriad.scheduler.config;

import java.util.List;

import io.myriad.api.version.Features;
import io.myriad.testing.FuzzTarget;

class SchedulerConfigurationFuzzTest extends FuzzTarget {
    private static final String HEADER = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n";

    @Override
    protected void accept(byte[] input) {
        try {
            ConfigurationFile.of(input).scheduling(Features.LATEST);
        } catch (IllegalArgumentException invalid) {
            // The documented error.
        }
    }

    @Override
    protected List<String> examples() {
        return List.of(
                HEADER + """
                        parallelism: 4
                        podInitialBackoffSeconds: 1
                        podMaxBackoffSeconds: 10
                        leaderElection: {leaderElect: true, leaseDuration: 15s}
                        profiles:
                        - schedulerName: packing
                          percentageOfNodesToScore: 50
                          plugins:
                            score: {disabled: [{name: "*"}], enabled: [{name: NodeResourcesFit, weight: 2}]}
                          pluginConfig:
                          - name: NodeResourcesFit
                            args:
                              scoringStrategy:
                                type: RequestedToCapacityRatio
                                resources: [{name: cpu, weight: 1}]
                                requestedToCapacityRatio: {shape: [{utilization: 0, score: 0}, {utilization: 100, score: 10}]}
                          - name: PodTopologySpread
                            args: {defaultingType: List, defaultConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: ScheduleAnyway}]}
                          - name: NodeAffinity
                            args:
                              addedAffinity:
                                requiredDuringSchedulingIgnoredDuringExecution:
                                  nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Gt, values: ["1"]}]}]
                        """,
                HEADER + """
                        extenders:
                        - {urlPrefix: "http://127.0.0.1:1/x", filterVerb: f, prioritizeVerb: p, weight: 1, httpTimeout: 1s,
                           managedResources: [{name: example.com/a, ignoredByScheduler: true}]}
                        """);
    }
}
