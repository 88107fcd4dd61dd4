package io.myriad.apiserver.http.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

import io.myriad.apiserver.http.stream.ReadyStream;
import io.myriad.apiserver.http.stream.ResponseStream;

import static org.assertj.core.api.Assertions.assertThat;

class WatchLoopsTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> calls = new ArrayList<>();

    private record Watch(BooleanSupplier turn, ResponseStream stream,
            AtomicBoolean scheduled) implements WatchLoops.Task {
        @Override
        public boolean run() {
            return turn.getAsBoolean();
        }
    }

    private Watch watch(String name, BooleanSupplier turn) {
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
        return new Watch(turn, stream, new AtomicBoolean());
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
    void anErrorAbortsOneWatchAndTheOthersOfItsLoopAreServed() {
        WatchLoops loops = new WatchLoops();
        loops.schedule(watch("before", () -> true));
        loops.schedule(watch("broken", () -> {
            throw new StackOverflowError("a defect");
        }));
        loops.schedule(watch("after", () -> true));

        channel.runPendingTasks();

        assertThat(calls).containsExactlyInAnyOrder("flush before", "abort broken", "flush after");
    }
}
