package io.myriad.apiserver.http.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

import io.myriad.apiserver.http.stream.ReadyStream;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.apiserver.share.Share;
import io.myriad.apiserver.share.Urgency;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

class WatchLoopsTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> calls = new ArrayList<>();

    private record Watch(BooleanSupplier turn, ResponseStream stream, AtomicBoolean scheduled,
            RequestContext context) implements WatchLoops.Task {
        @Override
        public boolean run() {
            return turn.getAsBoolean();
        }
    }

    private Watch watch(String name, BooleanSupplier turn) {
        return watch(name, RequestContext.NONE.share(), turn);
    }

    private Watch watch(String name, Share share, BooleanSupplier turn) {
        ResponseStream stream = new ReadyStream(channel.eventLoop()) {
            @Override
            public Object connection() {
                return name;
            }

            @Override
            public void flush() {
                calls.add("flush " + name);
            }

            @Override
            public void abort() {
                calls.add("abort " + name);
            }
        };
        return new Watch(turn, stream, new AtomicBoolean(),
                new RequestContext(name, share, Urgency.BULK, new RequestContext.Account() {}));
    }

    @Test
    void frequentEventsAreSentTogether() {
        channel.freezeTime();
        WatchLoops loops = new WatchLoops(() -> 0);
        Watch watch = watch("busy", () -> true);
        for (int i = 0; i < WatchLoops.BURST + 10; i++) {
            loops.scheduleForEvents(watch);
            channel.runPendingTasks();
        }
        assertThat(calls).hasSize(WatchLoops.BURST);

        channel.advanceTimeBy(WatchLoops.INTERVAL_NANOS, TimeUnit.NANOSECONDS);
        channel.runPendingTasks();

        assertThat(calls).hasSize(WatchLoops.BURST + 1);
    }

    @Test
    void aFlowsWatchDoesNotWaitBehindTheManyOfAnother() {
        AtomicLong now = new AtomicLong();
        WatchLoops loops = new WatchLoops(now::get);
        BooleanSupplier slow = () -> now.addAndGet(WatchLoops.SLICE_NANOS) > 0;
        for (int i = 0; i < 100; i++) {
            loops.schedule(watch("storm", slow));
        }
        loops.schedule(watch("bystander",
                new Share("bystander", new Share.Terms("", 1, Double.POSITIVE_INFINITY), now::get), slow));
        Await.until("all are served", () -> {
            channel.runPendingTasks();
            return calls.size() == 101;
        });
        assertThat(calls.indexOf("flush bystander")).isLessThan(3);
    }

    @Test
    void anErrorAbortsOneWatchAndTheOthersOfItsLoopAreServed() {
        WatchLoops loops = new WatchLoops(() -> 0);
        loops.schedule(watch("before", () -> true));
        loops.schedule(watch("broken", () -> {
            throw new StackOverflowError("a defect");
        }));
        loops.schedule(watch("after", () -> true));

        channel.runPendingTasks();

        assertThat(calls).containsExactlyInAnyOrder("flush before", "abort broken", "flush after");
    }
}
