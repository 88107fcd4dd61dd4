package io.myriad.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.api.ClusterGrpc;
import io.myriad.store.api.Member;
import io.myriad.store.api.MemberAddRequest;
import io.myriad.store.api.MemberListRequest;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code --force-new-cluster}: one member is left, and goes on alone with all that it has. */
@Tag("faults")
final class ForceNewClusterTest {

    private static final String FLAG = "--force-new-cluster";

    @TempDir
    Path directory = Path.of("");

    private final Map<String, String> urls = new LinkedHashMap<>();
    private final Map<String, TestStore> stores = new LinkedHashMap<>();
    private int keys;

    @AfterEach
    void close() {
        stores.values().forEach(TestStore::close);
    }

    private List<String> flags(String name, String state) {
        String cluster = urls.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(","));
        return List.of("--name", name, "--listen-peer-urls", urls.get(name), "--initial-advertise-peer-urls",
                urls.get(name), "--initial-cluster", cluster, "--initial-cluster-state", state, "--snapshot-count",
                "20");
    }

    private TestStore start(String name, String state, String... more) {
        List<String> flags = new ArrayList<>(flags(name, state));
        flags.addAll(List.of(more));
        TestStore store = TestStore.start(directory.resolve(name), flags.toArray(new String[0]));
        synchronized (stores) {
            stores.put(name, store);
        }
        return store;
    }

    private StoreProcess startProcess(String name) {
        List<String> flags = new ArrayList<>(flags(name, "new"));
        flags.addAll(List.of("--data-dir", directory.resolve(name).toString(), "--listen-client-urls",
                "http://127.0.0.1:0"));
        return StoreProcess.start(directory.resolve(name + ".log"), flags);
    }

    private void startTogether(String... names) throws Exception {
        try (ExecutorService starters = TestStore.starters()) {
            for (Future<TestStore> started : Stream.of(names)
                    .map(name -> starters.submit(() -> start(name, "new"))).toList()) {
                started.get();
            }
        }
    }

    private static ClusterGrpc.ClusterBlockingStub cluster(TestStore store) {
        return ClusterGrpc.newBlockingStub(store.channel()).withDeadlineAfter(20, TimeUnit.SECONDS);
    }

    private static List<Member> members(TestStore store) {
        return cluster(store).memberList(MemberListRequest.newBuilder().setLinearizable(true).build())
                .getMembersList();
    }

    private String addUrl(String name) throws IOException {
        String url = "http://127.0.0.1:" + FreePorts.one();
        urls.put(name, url);
        return url;
    }

    private void write(TestStore store, int count) {
        for (int end = keys + count; keys < end; keys++) {
            store.kv().put(Requests.put("key" + keys, "value" + keys));
        }
    }

    private void checkAll(TestStore store) {
        for (int key = 0; key < keys; key++) {
            assertThat(store.kv().range(Requests.get("key" + key)).getKvs(0).getValue())
                    .isEqualTo(Requests.bytes("value" + key));
        }
        store.member().view().checkInvariants();
    }

    /** Checks that a member is alone, has everything and takes more. */
    private void checkAlone(TestStore store, Member expected) {
        assertThat(members(store)).containsExactly(expected);
        assertThat(store.member().log().readsAreLocal()).isTrue();
        checkAll(store);
        write(store, 15);
    }

    @Test
    void oneOfThreeGoesOnAlone() throws Exception {
        for (String name : List.of("m0", "m1", "m2")) {
            addUrl(name);
        }
        startTogether("m0", "m1", "m2");
        TestStore left = stores.get("m1");
        for (TestStore each : stores.values()) {
            Await.until("there is a leader", () -> each.member().log().leadership().known());
            write(each, 15);
        }
        cluster(left).memberAdd(MemberAddRequest.newBuilder().setIsLearner(true)
                .addPeerURLs("http://127.0.0.1:" + FreePorts.one()).build());
        write(left, 5);
        List<Member> before = members(left);
        assertThat(before).hasSize(4);
        long id = left.member().bootstrap().self().id();
        long clusterId = left.member().bootstrap().clusterId();
        Member self = before.stream().filter(each -> each.getID() == id).findFirst().orElseThrow();
        stores.values().forEach(TestStore::close);

        checkAlone(start("m1", "new", FLAG), self);
        stores.get("m1").close();
        left = start("m1", "new");
        assertThat(left.member().bootstrap().clusterId()).isEqualTo(clusterId);
        checkAlone(left, self);

        // The others were not lost after all, and are a majority of what they know: they take nothing back, and end.
        try (StoreProcess m0 = startProcess("m0"); StoreProcess m2 = startProcess("m2")) {
            for (StoreProcess each : List.of(m0, m2)) {
                assertThat(each.awaitExit()).isEqualTo(1);
                assertThat(each.output()).contains("permanently removed from the cluster");
            }
        }
        checkAlone(left, self);

        urls.keySet().retainAll(List.of("m1"));
        cluster(left).memberAdd(MemberAddRequest.newBuilder().addPeerURLs(addUrl("m3")).build());
        TestStore added = start("m3", "existing");
        checkAll(added);
        Await.until("the added member votes",
                () -> stores.get("m1").member().log().group().isVoter(added.member().bootstrap().self().id()));
        write(added, 15);
        stores.values().forEach(TestStore::close);
        checkAlone(start("m1", "new", FLAG), self);
    }

    @Test
    void aLearnerThatIsLeftVotes() throws Exception {
        addUrl("m0");
        TestStore first = start("m0", "new");
        write(first, 30);
        Member learner = cluster(first)
                .memberAdd(MemberAddRequest.newBuilder().setIsLearner(true).addPeerURLs(addUrl("m1")).build())
                .getMember();
        TestStore left = start("m1", "existing");
        Await.until("the member has caught up",
                () -> left.member().view().revision() == first.member().view().revision());
        stores.values().forEach(TestStore::close);
        TestStore alone = start("m1", "existing", FLAG);
        assertThat(members(alone)).singleElement().satisfies(member -> {
            assertThat(member.getID()).isEqualTo(learner.getID());
            assertThat(member.getIsLearner()).isFalse();
        });
        checkAll(alone);
        write(alone, 5);
    }

    @Test
    void aNewMemberBeginsAsAlways() throws Exception {
        addUrl("m0");
        addUrl("m1");
        try (ExecutorService starters = TestStore.starters()) {
            Future<TestStore> other = starters.submit(() -> start("m1", "new"));
            TestStore first = start("m0", "new", FLAG);
            other.get();
            Await.until("there is a leader", () -> first.member().log().leadership().known());
            assertThat(members(first)).hasSize(2);
        }
    }
}
