package io.myriad.scheduler.config;

import java.nio.charset.StandardCharsets;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.version.Features;
import io.myriad.scheduler.core.Plugin;
import io.myriad.scheduler.core.Profile;
import io.myriad.scheduler.core.Shape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ConfigurationFileTest {
    private static Scheduling read(String text) {
        return ConfigurationFile.of(("apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
                + text).getBytes(StandardCharsets.UTF_8)).scheduling(Features.LATEST);
    }

    @Test
    void withoutContentMeansTheDefaults() {
        assertThat(read("")).isEqualTo(Scheduling.standard("default-scheduler"));
    }

    @Test
    void theShapeOfVolumeBindingRequiresItsFeatureGate() {
        ConfigurationFile file = ConfigurationFile.of("""
                apiVersion: kubescheduler.config.k8s.io/v1
                kind: KubeSchedulerConfiguration
                profiles:
                - pluginConfig: [{name: VolumeBinding, args: {shape: [{utilization: 0, score: 10}]}}]
                """.getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> file.scheduling(Features.ofFlags(List.of("1.36"), List.of())))
                .hasMessageContainingAll("profiles[0].pluginConfig[0].args.shape: Invalid value",
                        "unexpected field `shape`, remove it or turn on the feature gate StorageCapacityScoring");
        assertThat(file.scheduling(Features.ofFlags(List.of("1.36"), List.of("StorageCapacityScoring=true")))
                .profiles()).hasSize(1);
    }

    @Test
    void readsSeveralProfiles() {
        Scheduling scheduling = read("""
                parallelism: 4
                percentageOfNodesToScore: 30
                podInitialBackoffSeconds: 2
                profiles:
                - schedulerName: a
                  percentageOfNodesToScore: 70
                  plugins:
                    multiPoint: {disabled: [{name: ImageLocality}, {name: DefaultPreemption}]}
                    filter: {disabled: [{name: NodeUnschedulable}]}
                    score: {enabled: [{name: InterPodAffinity, weight: 9}, {name: NodeAffinity}]}
                  pluginConfig:
                  - name: NodeResourcesFit
                    args:
                      ignoredResourceGroups: [example.com]
                      scoringStrategy:
                        type: RequestedToCapacityRatio
                        resources: [{name: example.com/gpu, weight: 5}]
                        requestedToCapacityRatio: {shape: [{utilization: 0, score: 1}, {utilization: 100, score: 10}]}
                  - {name: DefaultPreemption, args: {minCandidateNodesPercentage: 50}}
                - schedulerName: b
                """);
        assertThat(scheduling.firstBackoffMillis()).isEqualTo(2_000);
        assertThat(scheduling.withoutEffect()).containsExactly("parallelism");
        Profile a = scheduling.profiles().getFirst();
        assertThat(a.nodesToScorePercent()).isEqualTo(70);
        assertThat(a.weights()).isEqualTo(new Profile.Weights(3, 1, 1, 1, 2, 9, 1, 0, 2));
        assertThat(a.filters()).doesNotContain(Plugin.NODE_UNSCHEDULABLE).contains(Plugin.TAINT_TOLERATION);
        assertThat(a.preemption()).isNull();
        assertThat(a.fit().strategy()).isEqualTo(Profile.Strategy.RATIO);
        assertThat(a.fit().weights()).containsExactly(new Profile.ResourceWeight("example.com/gpu", 5));
        assertThat(a.fit().shape().points()).isEqualTo(List.of(new Shape.Point(0, 10), new Shape.Point(100, 100)));
        Profile b = scheduling.profiles().getLast();
        assertThat(b.schedulerName()).isEqualTo("b");
        assertThat(b.nodesToScorePercent()).isEqualTo(30);
        assertThat(b.weights()).isEqualTo(Profile.Weights.STANDARD);
    }

    @Test
    void leavesOutScoresThatAreDisabledAltogether() {
        Profile profile = read("""
                profiles:
                - plugins:
                    score: {disabled: [{name: '*'}], enabled: [{name: NodeResourcesFit, weight: 4}]}
                    filter: {disabled: [{name: NodeResourcesFit}]}
                """).profiles().getFirst();
        assertThat(profile.weights()).isEqualTo(new Profile.Weights(0, 0, 4, 0, 0, 0, 0, 0, 0));
        assertThat(profile.filters()).doesNotContain(Plugin.NODE_RESOURCES_FIT).contains(Plugin.NODE_PORTS);
    }

    @Test
    void readsExtenders() {
        Scheduling scheduling = read(
                """
                        extenders:
                        - {urlPrefix: "https://a/v1/", filterVerb: filter, enableHTTPS: true, ignorable: true, httpTimeout: 300ms}
                        - urlPrefix: http://b
                          nodeCacheCapable: true
                          managedResources: [{name: example.com/gpu, ignoredByScheduler: true}]
                        """);
        assertThat(scheduling.extenders()).extracting(extender -> extender.url().toString())
                .containsExactly("http://b", "https://a/v1");
        assertThat(scheduling.extenders().getFirst().timeout()).hasSeconds(5);
        assertThat(scheduling.extenders().getLast().timeout()).hasMillis(300);
        assertThat(scheduling.extenders().getLast().tls().anyServer()).isTrue();
        assertThat(scheduling.profiles().getFirst().fit().ignored()).containsExactly("example.com/gpu");
    }

    /** All but the last ones of profiles and of extenders are upstream's words. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "foo: 1 | strict decoding error: unknown field \"foo\"",
            "parallelism: a | json: cannot unmarshal string into Go struct field "
                    + "KubeSchedulerConfiguration.parallelism of type int32",
            "profiles: [{schedulerName: a, x: 1, pluginConfig: [{name: NodeResourcesFit, args: {foo: 1}}]}]"
                    + " | strict decoding error: unknown field \"profiles[0].x\", decoding "
                    + ".profiles[0].pluginConfig[0]: strict decoding error: decoding args for plugin NodeResourcesFit: "
                    + "strict decoding error: unknown field \"foo\"",
            "{parallelism: 0, percentageOfNodesToScore: 101} | [parallelism: Invalid value: 0: should be an integer "
                    + "value greater than zero, percentageOfNodesToScore: Invalid value: 101: not in valid range [0-100]]",
            "profiles: [{schedulerName: a}, {}] | profiles[1].schedulerName: Required value",
            "profiles: [{pluginConfig: [{name: InterPodAffinity, args: {hardPodAffinityWeight: 101}}]}]"
                    + " | profiles[0].pluginConfig[0].args.hardPodAffinityWeight: Invalid value: 101: not in valid "
                    + "range [0, 100]",
            "profiles: [{plugins: {score: {enabled: [{name: Foo}]}}}] | initializing profiles: creating profile for "
                    + "scheduler name default-scheduler: ScorePlugin \"Foo\" does not exist",
            "profiles: [{plugins: {score: {enabled: [{name: NodePorts}]}}}] | initializing profiles: creating profile "
                    + "for scheduler name default-scheduler: plugin \"NodePorts\" does not extend ScorePlugin plugin",
            "profiles: [{plugins: {multiPoint: {disabled: [{name: '*'}]}}}] | initializing profiles: creating profile "
                    + "for scheduler name default-scheduler: only one queue sort plugin required for profile with "
                    + "scheduler name \"default-scheduler\", but got 0",
            "profiles: [{pluginConfig: [{name: PodTopologySpread, args: {defaultConstraints: [{maxSkew: 1, "
                    + "topologyKey: a, whenUnsatisfiable: x}]}}]}] | [profiles[0].pluginConfig[0].args.defaultingType: "
                    + "Invalid value: \"System\": when .defaultConstraints are not empty, "
                    + "profiles[0].pluginConfig[0].args.defaultConstraints[0].whenUnsatisfiable: Unsupported value: "
                    + "\"x\": supported values: \"DoNotSchedule\", \"ScheduleAnyway\"]",
            "profiles: [{plugins: {preFilter: {disabled: [{name: NodePorts}]}}}] | "
                    + "profiles[0].plugins.preFilter: Forbidden: NodePorts can only be enabled or disabled together "
                    + "with its filter",
            "extenders: [{urlPrefix: 'http://a', prioritizeVerb: p, bindVerb: b}, {urlPrefix: 'http://a', bindVerb: b, "
                    + "managedResources: [{name: cpu}]}] | [extenders[0].weight: Invalid value: 0: must have a positive "
                    + "weight applied to it, extenders[1].managedResources[0].name: Invalid value: \"cpu\": is an invalid "
                    + "extended resource name, extenders: Invalid value: \"found 2 extenders implementing bind\": only one "
                    + "extender can implement bind]",
            "extenders: [{urlPrefix: 'ftp://a'}] | extenders[0].urlPrefix: Invalid value: \"ftp://a\": must be an http or "
                    + "https URL"})
    void saysWhatIsWrong(String text, String message) {
        String rest = text.startsWith("{") ? text.substring(1, text.length() - 1).replace(", ", "\n") : text;
        assertThatThrownBy(() -> read(rest)).message().endsWith(message);
    }
}
