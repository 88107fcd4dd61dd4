package io.myriad.bench.rollout;

import java.net.URI;
import java.util.List;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.ObjectCount;
import io.myriad.bench.Settings;
import io.myriad.bench.StoredObjects;
import io.myriad.bench.rollout.NodeReadiness.State;
import io.myriad.bench.rollout.RolloutProgress.Status;
import io.myriad.bench.rollout.RolloutResult.Sample;
import io.myriad.control.informer.ObjectKey;

import static org.assertj.core.api.Assertions.assertThat;

final class RolloutTest {
    private static final ObjectKey KEY = new ObjectKey("bench", "web-0");

    private long nanos;

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    private void report(RolloutProgress progress, long millis, int ready) {
        nanos = millis * 1_000_000;
        progress.updated(KEY, new Status(0, progress.readyPods(), 0, false), new Status(0, ready, 0, false));
    }

    @Test
    void theSeriesEndsWhenAllPodsWereReady() {
        RolloutProgress progress = new RolloutProgress(10, () -> nanos);
        report(progress, 1_000, 4);
        report(progress, 2_000, 4);
        assertThat(progress.wereAllReady()).isFalse();
        assertThat(progress.series()).endsWith(new Sample(2, 4));

        report(progress, 3_000, 10);
        report(progress, 4_000, 8);
        assertThat(progress.series()).containsExactly(new Sample(0, 0), new Sample(1, 4), new Sample(3, 10));
    }

    @Test
    void aLongSeriesIsSmallAndHasExactEnds() {
        RolloutProgress progress = new RolloutProgress(500_000, () -> nanos);
        for (int pod = 1; pod <= 500_000; pod++) {
            report(progress, 5_000 + 2L * pod, pod);
        }

        assertThat(progress.series()).hasSizeBetween(500, 1_500).startsWith(new Sample(0, 0), new Sample(5.002, 1))
                .endsWith(new Sample(1_005, 500_000));
    }

    private static Status status(ObjectNode deployment, int observed, int replicas, int available) {
        deployment.withObject("metadata").put("generation", 2);
        deployment.withObject("spec").put("replicas", 4);
        deployment.putObject("status").put("observedGeneration", observed).put("replicas", replicas)
                .put("updatedReplicas", 4).put("readyReplicas", available).put("availableReplicas", available);
        return Status.of(deployment);
    }

    @Test
    void anUpdateIsCompleteWhenOnlyNewAvailablePodsAreLeft() {
        assertThat(status(new StoredObjects("bench").deployment(0, 4), 2, 4, 4)).isEqualTo(new Status(4, 4, 0, false));
        assertThat(status(StoredObjects.rollingUpdate(), 1, 4, 4)).isEqualTo(new Status(4, 4, 0, false));
        assertThat(status(StoredObjects.rollingUpdate(), 2, 5, 4)).isEqualTo(new Status(5, 4, 4, false));
        assertThat(status(StoredObjects.rollingUpdate(), 2, 4, 3)).isEqualTo(new Status(4, 3, 4, false));
        assertThat(status(StoredObjects.rollingUpdate(), 2, 4, 4)).isEqualTo(new Status(4, 4, 4, true));
    }

    @Test
    void aDeploymentWithoutPodsIsNotAnUpdatedOne() {
        assertThat(Status.of(new StoredObjects("bench").deployment(0, 0))).isEqualTo(Status.NONE);
    }

    @Test
    void readsTheReadinessOfNodes() {
        String ready = "'status':{'conditions':[{'type':'Ready','status':'True'}]}";

        assertThat(State.of(json("{}"))).isEqualTo(State.NOT_READY);
        assertThat(State.of(json("{" + ready.replace("True", "Unknown") + "}"))).isEqualTo(State.NOT_READY);
        assertThat(State.of(json("{" + ready + "}"))).isEqualTo(State.READY);
        assertThat(State.of(json("{'spec':{'taints':[{'key':'node.kubernetes.io/not-ready'}]}," + ready + "}")))
                .isEqualTo(State.TAINTED);
    }

    @Test
    void remembersOutagesSinceTheStart() {
        NodeReadiness nodes = new NodeReadiness();
        nodes.added(KEY, State.NOT_READY, true);
        nodes.updated(KEY, State.NOT_READY, State.READY);
        nodes.start();
        assertThat(nodes.mostNotReady()).isZero();

        nodes.updated(KEY, State.READY, State.NOT_READY);
        nodes.updated(KEY, State.NOT_READY, State.READY);
        assertThat(nodes.mostNotReady()).isOne();
        assertThat(nodes.ready()).isOne();
    }

    @Test
    void countsEventsFromOnePage() {
        assertThat(ObjectCount.of(json("{'items':[]}"))).hasValue(0);
        assertThat(ObjectCount.of(json("{'metadata':{'continue':'a','remainingItemCount':6},'items':[{}]}")))
                .hasValue(7);
        assertThat(ObjectCount.of(json("{'metadata':{'continue':'a'},'items':[{}]}"))).isEmpty();
    }

    @Test
    void eventsHaveATimeOnlyOnceTheyStopGrowing() {
        EventGrowth events = new EventGrowth(10, 100);
        events.add(12, 300);
        events.add(16, 300);
        assertThat(events.figures()).extracting(Figure::value).containsExactly(100.0, 300.0);

        events.add(17, 290);
        assertThat(events.figures()).extracting(Figure::value).containsExactly(100.0, 300.0, 12.0);
    }

    @Test
    void measuresOnlyTheProcessesOfTheTarget() {
        Settings settings = Settings
                .parse(List.of("ROLLOUT", "processes=https://127.0.0.1:1 7\nhttps://127.0.0.1:2 8\n"));

        assertThat(settings.processes(URI.create("https://127.0.0.1:2/"))).containsExactly(8L);
        assertThat(new ClusterProcesses(List.of()).memory("now")).isEmpty();
    }
}
