package io.myriad.store.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.store.operation.Command;

import static org.assertj.core.api.Assertions.assertThat;

final class ProposalQueueTest {

    private static Proposal proposal(int bytes) {
        return new Proposal(Command.PUT, new byte[bytes], null, null, false, () -> false, reply -> {});
    }

    @Test
    void takesWhatFitsAndAtLeastOne() {
        ProposalQueue queue = new ProposalQueue(10);
        Stream.of(500, 40, 40, 40, 1, 1).map(ProposalQueueTest::proposal).forEach(queue::offer);

        assertThat(queue.take(5, 100)).hasSize(1);
        assertThat(queue.take(5, 100)).hasSize(2);
        assertThat(queue.take(2, 100)).hasSize(2);
        assertThat(queue.size()).isOne();
        assertThat(queue.payloadBytes()).isOne();
    }

    @Test
    void smallProposalsOvertakeLargeOnesWithoutStarvingThem() {
        ProposalQueue queue = new ProposalQueue(10);
        Stream.of(16_000, 16_001, 16_002, 700, 701, 702, 703).map(ProposalQueueTest::proposal).forEach(queue::offer);

        assertThat(queue.take(4, 20_000)).extracting(each -> each.payload().length).containsExactly(700, 701, 16_000,
                702);
        assertThat(queue.takeAll()).hasSize(3);
    }

    /** The batcher takes proposals while another thread fails them all. */
    @Test
    void twoThreadsTakeEachProposalOnce() throws Exception {
        int count = 100_000;
        ProposalQueue queue = new ProposalQueue(count);
        List<Proposal> offered = Stream.generate(() -> proposal(1)).limit(count).toList();
        offered.forEach(queue::offer);

        CompletableFuture<List<Proposal>> other = CompletableFuture.supplyAsync(() -> takeOneByOne(queue));
        List<Proposal> taken = takeOneByOne(queue);
        taken.addAll(other.get(10, TimeUnit.SECONDS));

        assertThat(taken.size()).isEqualTo(count);
        assertThat(taken.stream().distinct().count()).isEqualTo(count);
        assertThat(queue.size()).isZero();
    }

    private static List<Proposal> takeOneByOne(ProposalQueue queue) {
        List<Proposal> taken = new ArrayList<>();
        while (!queue.isEmpty()) {
            taken.addAll(queue.take(1, 1));
        }
        return taken;
    }
}
