package io.myriad.controller.nodelifecycle;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.control.informer.ObjectKey;

import static org.assertj.core.api.Assertions.assertThat;

class HeartbeatsTest {
    private static final ObjectKey NODE = ObjectKey.of("n");
    private final AtomicLong now = new AtomicLong(TimeUnit.DAYS.toNanos(1));
    private final Heartbeats heartbeats = new Heartbeats(now::get, TimeUnit.SECONDS.toNanos(1_000),
            TimeUnit.SECONDS.toNanos(5), TimeUnit.SECONDS.toNanos(100));

    private long silentSeconds() {
        return TimeUnit.NANOSECONDS.toSeconds(heartbeats.silentNanos("n"));
    }

    private void later(long seconds) {
        now.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    @Test
    void aNodeNeverHeardOfIsSilentSinceItWasAskedAbout() {
        assertThat(silentSeconds()).isZero();
        later(30);
        assertThat(silentSeconds()).isEqualTo(30);
    }

    @Test
    void leasesAndStatusesAreSignsOfLife() {
        heartbeats.ofLeases().added(new ObjectKey("kube-node-lease", "n"), "1", true);
        later(10);
        assertThat(silentSeconds()).isEqualTo(10);
        heartbeats.ofLeases().updated(new ObjectKey("kube-node-lease", "n"), "1", "2");
        assertThat(silentSeconds()).isZero();
        later(10);
        heartbeats.ofNodes().updated(NODE, new NodeSample("n").condition("Ready", "True", 1).build(),
                new NodeSample("n").condition("Ready", "True", 2).build());
        assertThat(silentSeconds()).isZero();
    }

    @Test
    void theGracePeriodRestartsWhenTheLeaseWatchResumes() {
        heartbeats.heard("n");
        later(10);
        heartbeats.watching(true);
        assertThat(silentSeconds()).isEqualTo(10);

        heartbeats.watching(false);
        later(5);
        heartbeats.watching(true);
        assertThat(silentSeconds()).isZero();

        later(5);
        heartbeats.watching(true);
        assertThat(silentSeconds()).isEqualTo(5);
    }

    @Test
    void gracePeriodsRestartWhileNodesReconnect() {
        Stream.of("n", "a", "b", "c").forEach(heartbeats::heard);
        heartbeats.restart();
        later(60);
        heartbeats.heard("a");
        later(60);
        heartbeats.heard("b");
        assertThat(silentSeconds()).isZero();
        assertThat(heartbeats.silentNanos("a")).as("a node that has reconnected").isZero();
        later(60);
        heartbeats.heard("a");
        assertThat(silentSeconds()).as("a further heartbeat is no reconnection").isEqualTo(60);
        later(60);
        heartbeats.heard("c");
        assertThat(silentSeconds()).as("nor is a node that returns long after the others").isEqualTo(120);
    }

    @Test
    void reconnectionsExtendTheGracePeriodForFiveMinutesAtMost() {
        List<String> others = IntStream.range(0, 10).mapToObj(index -> "other-" + index).toList();
        heartbeats.heard("n");
        others.forEach(heartbeats::heard);
        heartbeats.restart();
        for (String other : others) {
            later(70);
            heartbeats.heard(other);
        }
        assertThat(silentSeconds()).isEqualTo(700 - 280);
    }

    @Test
    void ourOwnWritesAreNot() {
        heartbeats.heard("n");
        later(60);
        heartbeats.ofNodes().updated(NODE, new NodeSample("n").condition("Ready", "True", 1).build(),
                new NodeSample("n").condition("Ready", "Unknown", 1).taint("t", "NoExecute", 1).build());
        assertThat(silentSeconds()).isEqualTo(60);
    }

    @Test
    void afterTheWholeClusterWasSilentEverybodyHasTheFullTimeAgain() {
        heartbeats.heard("n");
        later(300);
        heartbeats.restart();
        assertThat(silentSeconds()).isZero();
    }

    @Test
    void afterTheServerWasAwayEverybodyHasTheFullTimeAgain() {
        heartbeats.heard("n");
        later(40);
        heartbeats.answered(now.get(), true);
        assertThat(silentSeconds()).as("a server that answers has heard nothing either").isEqualTo(40);
        long asked = now.get();
        later(20);
        heartbeats.answered(asked, true);
        assertThat(silentSeconds()).isZero();
        later(40);
        heartbeats.answered(now.get(), false);
        assertThat(silentSeconds()).isZero();
    }

    @Test
    void afterThisProcessStoodStillEverybodyHasTheFullTimeAgain() {
        heartbeats.heard("n");
        for (int survey = 0; survey < 3; survey++) {
            later(500);
            heartbeats.awake();
        }
        assertThat(silentSeconds()).isEqualTo(1_500);
        later(1_000);
        assertThat(silentSeconds()).isZero();
        later(500);
        assertThat(silentSeconds()).isEqualTo(500);
    }

    /** As on a standby that leads when the server is back, before all nodes have renewed their Leases. */
    @Test
    void afterNobodyWasHeardOfEverybodyHasTheFullTimeAgain() {
        heartbeats.heard("n");
        later(80);
        heartbeats.heard("m");
        later(80);
        heartbeats.heard("m");
        assertThat(silentSeconds()).as("others were heard").isEqualTo(160);
        later(100);
        heartbeats.heard("m");
        assertThat(silentSeconds()).isZero();
        later(100);
        heartbeats.begin();
        assertThat(silentSeconds()).isZero();
    }

    @Test
    void aNodeThatComesBackUnderTheSameNameStartsAnew() {
        heartbeats.heard("n");
        later(300);
        heartbeats.ofNodes().deleted(NODE, new NodeSample("n").build());
        assertThat(silentSeconds()).isZero();
    }

    @Test
    void evictionsAreSpacedOutZoneByZone() {
        EvictionRateLimiter pace = new EvictionRateLimiter();
        assertThat(pace.admit("a", 0.1, now.get())).isZero();
        assertThat(pace.admit("b", 0.1, now.get())).as("another zone").isZero();
        assertThat(pace.admit("a", 0.1, now.get())).isEqualTo(10_000);
        later(9);
        assertThat(pace.admit("a", 0.1, now.get())).isEqualTo(1_000);
        assertThat(pace.admit("a", 0, now.get())).as("not now").isPositive();
        later(1);
        assertThat(pace.admit("a", 0.1, now.get())).isZero();
        later(99);
        assertThat(pace.admit("a", 0.01, now.get())).as("slower").isEqualTo(1_000);
    }
}
