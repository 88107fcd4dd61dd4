package io.myriad.control.informer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.ScriptedServer;
import io.myriad.control.client.ScriptedServer.Call;
import io.myriad.control.client.Selection;
import io.myriad.control.client.WatchListener;
import io.myriad.control.client.WatchOptions;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** An informer against a server that follows a script: lists, watches, breaks, and what comes back afterwards. */
@Timeout(120)
class InformerBehaviourTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final ScriptedServer server = new ScriptedServer();
    private final ApiClient client = ApiClient.create(ScriptedServer.options(server.uri()), registry);
    private final AtomicLong aheadNanos = new AtomicLong();
    private final InformerFactory factory = new InformerFactory(client, registry,
            () -> System.nanoTime() + aheadNanos.get(), new Random(1), 1, 20);
    private final Informer<String> informer = factory.informer(InformerSpec.of(Resources.CONFIG_MAPS, object -> {
        if (object.name().equals("unreadable") || object.resourceVersion().equals("666")) {
            throw new StackOverflowError("unreadable");
        }
        return object.resourceVersion();
    }));
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    InformerBehaviourTest() {
        informer.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, String now, boolean initial) {
                heard.add((initial ? "initial " : "added ") + key.name() + " " + now);
                if (key.name().equals("poison")) {
                    throw new StackOverflowError("a handler's defect");
                }
            }

            @Override
            public void updated(ObjectKey key, String before, String now) {
                heard.add("updated " + key.name() + " " + now);
            }

            @Override
            public void deleted(ObjectKey key, String last) {
                heard.add("deleted " + key.name());
            }
        });
    }

    @AfterEach
    void close() {
        factory.close();
        client.close();
        server.close();
    }

    private static String object(String name, long version) {
        return "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'" + name
                + "','namespace':'d','resourceVersion':'"
                + version + "'}}";
    }

    private static String bookmark(long version, boolean endOfList) {
        return "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'resourceVersion':'" + version + "'"
                + (endOfList ? ",'annotations':{'k8s.io/initial-events-end':'true'}" : "") + "}}";
    }

    private static final String GONE = "{'kind':'Status','apiVersion':'v1','reason':'Expired','message':'too old','code':410}";

    private void hears(String... expected) throws InterruptedException {
        for (String one : expected) {
            assertThat(heard.poll(30, TimeUnit.SECONDS)).isEqualTo(one);
        }
    }

    /** Begins with a and b at version 10; gives the open watch. */
    private Call begin() throws Exception {
        factory.start();
        Call first = server.next();
        first.event("ADDED", object("a", 3));
        first.event("ADDED", object("b", 5));
        first.event("BOOKMARK", bookmark(10, true));
        informer.synced().get(30, TimeUnit.SECONDS);
        hears("initial a 3", "initial b 5");
        return first;
    }

    @Test
    void reportsProgressUntilItHasSynced() throws Exception {
        factory.start();
        Call list = server.next();
        assertThat(factory.syncProgress()).contains("listed 0 objects of configmaps");
        list.event("ADDED", object("a", 3));
        list.event("ADDED", object("b", 5));
        hears("initial a 3", "initial b 5");
        assertThat(factory.syncProgress()).contains("listed 2 objects of configmaps");
        list.event("BOOKMARK", bookmark(10, true));
        informer.synced().get(30, TimeUnit.SECONDS);
        assertThat(factory.syncProgress()).isEmpty();
    }

    /** Answers what is asked before a watch is resumed; gives the watch. */
    private static Call resumed(ScriptedServer server, long version) throws Exception {
        tellVersion(server.next(), version);
        Call call = server.next();
        resumes(call, version);
        return call;
    }

    private Call resumed(long version) throws Exception {
        return resumed(server, version);
    }

    private static void tellVersion(Call call, long version) throws Exception {
        assertThat(call.query("watch") + call.query("resourceVersion")).as("the current version").isEmpty();
        assertThat(call.query("limit")).isEqualTo("1");
        call.answer(200, "{'apiVersion':'v1','kind':'ConfigMapList','metadata':{'resourceVersion':'" + version
                + "'},'items':[]}");
    }

    private static void resumes(Call call, long version) {
        assertThat(call.query("watch")).isEqualTo("true");
        assertThat(call.query("resourceVersion")).isEqualTo(Long.toString(version));
        assertThat(call.query("sendInitialEvents")).isEmpty();
    }

    private static void beginsAnew(Call call) {
        assertThat(call.query("sendInitialEvents")).isEqualTo("true");
        assertThat(call.query("resourceVersion")).isEmpty();
    }

    @Test
    void isNotCurrentFromABrokenWatchUntilItHasCaughtUp() throws Exception {
        assertThat(factory.isCurrent(informer)).isFalse();
        Call first = begin();
        Await.until("the list is current", () -> factory.isCurrent(informer));

        first.cut();
        tellVersion(server.next(), 12);
        Call second = server.next();
        assertThat(factory.isCurrent(informer)).isFalse();

        second.event("ADDED", object("c", 12));
        Await.until("the watch has caught up", () -> factory.isCurrent(informer));
    }

    @Test
    void aReplayEndsAtTheServersVersionOrWithAPause() {
        Freshness freshness = new Freshness(aheadNanos::get);
        freshness.resuming("12");
        freshness.reached("11");
        assertThat(freshness.isCurrent()).isFalse();
        aheadNanos.addAndGet(Freshness.QUIET_NANOS);
        assertThat(freshness.isCurrent()).isTrue();

        freshness.interrupted();
        assertThat(freshness.isCurrent()).isFalse();
        freshness.reached("12");
        assertThat(freshness.isCurrent()).isTrue();
    }

    @Test
    void aWatchThatStartsWithWhatThereIs() throws Exception {
        factory.start();
        Call call = server.next();
        assertThat(call.path()).isEqualTo("/api/v1/configmaps");
        beginsAnew(call);
        assertThat(call.query("resourceVersionMatch")).isEqualTo("NotOlderThan");
        assertThat(call.query("allowWatchBookmarks")).isEqualTo("true");
        call.event("ADDED", object("a", 3));
        hears("initial a 3");
        assertThat(informer.synced()).isNotDone();
        call.event("BOOKMARK", bookmark(10, true));
        informer.synced().get(30, TimeUnit.SECONDS);
        assertThat(informer.hasSeen(10)).isTrue();
        call.event("MODIFIED", object("a", 11));
        call.event("ADDED", object("c", 12));
        call.event("DELETED", object("a", 13));
        hears("updated a 11", "added c 12", "deleted a");
        assertThat(informer.keys()).containsExactly(new ObjectKey("d", "c"));
    }

    @Test
    void resumesWhereItWasAfterAnOrderlyEndAndAfterABreak() throws Exception {
        Call call = begin();
        call.event("MODIFIED", object("a", 11));
        hears("updated a 11");
        call.end();
        call = resumed(11);
        call.event("BOOKMARK", bookmark(40, false));
        call.event("MODIFIED", object("a", 41));
        hears("updated a 41");
        call.event("BOOKMARK", bookmark(50, false));
        call.event("ADDED", object("poison", 51)); // so that the bookmark before it has surely arrived
        hears("added poison 51");
        call.cut();
        resumed(51);
        assertThat(informer.size()).isEqualTo(3);
        assertThat(informer.faults()).as("a handler's defect is counted and stops nothing").isEqualTo(1);
    }

    @Test
    void aWatchThatLastedAsLongAsItWasToIsRenewedWithoutAQuestion() throws Exception {
        Call call = begin();
        long seconds = Long.parseLong(call.query("timeoutSeconds"));
        assertThat(seconds).isBetween(300L, 600L);
        aheadNanos.set(TimeUnit.SECONDS.toNanos(seconds));
        call.end();
        resumes(server.next(), 10);
    }

    @Test
    void aBookmarkMovesThePlaceToResume() throws Exception {
        Call call = begin();
        call.event("BOOKMARK", bookmark(77, false));
        call.end();
        resumed(77);
        assertThat(informer.hasSeen(77)).isTrue();
    }

    @Test
    void aWriteIsCachedWhenItsHandlerRuns() throws Exception {
        Call call = begin();
        CompletableFuture<List<Boolean>> cached = new CompletableFuture<>();
        informer.addHandler(InformerHandler.ofKey(key -> {
            if (key.name().equals("c")) {
                cached.complete(
                        List.of(informer.hasCached(informer.write(12)), informer.hasCached(informer.write(13))));
            }
        }));
        call.event("ADDED", object("c", 12));
        assertThat(cached.get(30, TimeUnit.SECONDS)).containsExactly(true, false);
    }

    @Test
    void tellsWhenItHasSeenWhatAnotherClientWrote() throws Exception {
        Call call = begin();
        assertThat(factory.seen(Map.of("configmaps", 10L, "pods", 99L))).as("seen, and not watched").isCompleted();
        CompletableFuture<Void> seen = factory.seen(Map.of("configmaps", 12L));
        call.event("MODIFIED", object("a", 11));
        hears("updated a 11");
        assertThat(seen).isNotDone();
        call.event("ADDED", object("c", 12));
        seen.get(30, TimeUnit.SECONDS);
        assertThat(informer.get("d", "c")).isNotNull();
    }

    @Test
    void whenItsPlaceIsTooOldItListsAgainAndHearsWhatItMissed() throws Exception {
        Call call = begin();
        call.event("ERROR", GONE);
        call.end();
        call = server.next();
        beginsAnew(call);
        call.event("ADDED", object("b", 5));
        call.event("ADDED", object("c", 20));
        assertThat(informer.get("d", "a")).as("until the list is complete nothing is gone").isNotNull();
        call.event("BOOKMARK", bookmark(30, true));
        hears("added c 20", "deleted a");
        call.end();
        resumed(30);
    }

    @Test
    void aRefusalAsTooOldIsTheSame() throws Exception {
        begin().end();
        resumed(10).refuse(410, "Expired");
        beginsAnew(server.next());
    }

    @Test
    void aListThatBreaksInTheMiddleIsBegunAgain() throws Exception {
        factory.start();
        Call call = server.next();
        call.event("ADDED", object("a", 3));
        hears("initial a 3");
        call.cut();
        call = server.next();
        beginsAnew(call);
        assertThat(informer.synced()).isNotDone();
        call.event("ADDED", object("b", 4));
        call.event("BOOKMARK", bookmark(9, true));
        informer.synced().get(30, TimeUnit.SECONDS);
        hears("initial b 4", "deleted a");
    }

    @Test
    void aServerThatDoesNotKnowSuchWatchesIsAskedForPages() throws Exception {
        factory.start();
        server.next().refuse(422, "Invalid");
        Call page = server.next();
        assertThat(page.query("limit")).isEqualTo("500");
        page.answer(200,
                "{'apiVersion':'v1','kind':'ConfigMapList','metadata':{'resourceVersion':'10','continue':'next'},"
                        + "'items':[" + object("a", 3) + "]}");
        page = server.next();
        assertThat(page.query("continue")).isEqualTo("next");
        page.refuse(410, "Expired");
        page = server.next();
        assertThat(page.query("continue") + page.query("limit")).as("all at once").isEmpty();
        page.answer(200, "{'apiVersion':'v1','kind':'ConfigMapList','metadata':{'resourceVersion':'12'},'items':["
                + object("b", 5) + "]}");
        informer.synced().get(30, TimeUnit.SECONDS);
        hears("initial a 3", "initial b 5", "deleted a");
        resumes(server.next(), 12);
    }

    @Test
    void whatIsNoEventBreaksTheWatchAndNothingIsLost() throws Exception {
        Call call = begin();
        call.event("MODIFIED", object("a", 11));
        hears("updated a 11");
        call.raw("this is not JSON\n");
        call = resumed(11);
        call.event("SURPRISE", object("a", 12));
        resumed(11);
    }

    @Test
    void refusalsOfAllKindsArePassing() throws Exception {
        begin().end();
        server.next().refuse(403, "Forbidden");
        resumed(10).refuse(429, "TooManyRequests", "Retry-After", "1");
        resumed(10).refuse(500, "InternalError");
        resumed(10).refuse(403, "Forbidden");
        resumed(10).cut();
        Call call = resumed(10);
        call.event("DELETED", object("a", 11));
        hears("deleted a");
    }

    @Test
    void anErrorOfAnExtractorIndexOrHandlerFailsOneObjectAndIsReported() throws Exception {
        BlockingQueue<String> failed = new LinkedBlockingQueue<>();
        factory.onFailure((resource, key, failure) -> failed.add(key.name()));
        Index<String> index = new Index<>("broken", (key, value) -> {
            if (key.name().equals("unindexable")) {
                throw new AssertionError("an index's defect");
            }
            return List.of("all");
        });
        Informer<String> indexed = factory
                .informer(InformerSpec.of(Resources.CONFIG_MAPS, ApiObject::name).indexed(index));
        Call call = begin();
        call.event("ADDED", object("unreadable", 11));
        call.event("ADDED", object("poison", 12));
        call.event("ADDED", object("unindexable", 13));
        call.event("ADDED", object("c", 14));

        hears("added poison 12", "added unindexable 13", "added c 14");
        Await.until("the other informer has all", () -> indexed.hasSeen(14));
        assertThat(failed).containsExactly("unreadable", "poison", "unindexable");
        assertThat(indexed.byIndex(index, "all")).containsExactlyInAnyOrder("a", "b", "unreadable", "poison", "c");
    }

    @Test
    void anErrorOfAWatchListenerEndsItsWatchWithTheCause() throws Exception {
        CompletableFuture<Throwable> closed = new CompletableFuture<>();
        client.watch(ApiPath.of(Resources.CONFIG_MAPS), Selection.ALL, new WatchOptions("1", false, 60),
                new WatchListener() {
                    @Override
                    public void event(EventType type, ApiObject object) {
                        throw new StackOverflowError("a listener's defect");
                    }

                    @Override
                    public void closed(Throwable why) {
                        closed.complete(why);
                    }
                });
        server.next().event("ADDED", object("a", 2));

        assertThat(closed.get(30, TimeUnit.SECONDS)).hasRootCauseMessage("a listener's defect");
    }

    @Test
    void oneThatCannotBeReadIsLeftOutAndCounted() throws Exception {
        Call call = begin();
        call.event("ADDED", object("unreadable", 11));
        call.event("ADDED", object("c", 12));
        hears("added c 12");
        assertThat(informer.faults()).isEqualTo(1);
        assertThat(informer.size()).isEqualTo(3);
    }

    @Test
    void anObjectThatCannotBeDecodedAnyMoreIsNotReportedAsDeleted() throws Exception {
        Call call = begin();
        call.event("MODIFIED", object("a", 666));
        call.event("ADDED", object("c", 667));
        hears("added c 667");
        assertThat(informer.get("d", "a")).isEqualTo("3");
    }

    @Test
    void aListThatFailsKeepsTheCacheAndIsRepeated() throws Exception {
        begin().event("ERROR", GONE);
        server.next().refuse(500, "InternalError");
        Call partial = server.next();
        partial.event("ADDED", object("a", 3));
        partial.event("ERROR", "{'kind':'Status','apiVersion':'v1','message':'corrupt object b','code':500}");
        Call third = server.next();
        aheadNanos.addAndGet(InformerFactory.BLIND_AFTER.toNanos());
        assertThat(informer.size()).isEqualTo(2);
        assertThat(heard).isEmpty();
        assertThat(factory.isCurrent(informer)).isFalse();
        assertThat(factory.isBlind()).as("a single resource").isFalse();
        assertThat(factory.rejections()).containsEntry("configmaps", "corrupt object b");

        third.event("ADDED", object("a", 3));
        third.event("BOOKMARK", bookmark(20, true));
        hears("deleted b");
        Await.until("the list is current", () -> factory.isCurrent(informer));
        assertThat(factory.rejections()).isEmpty();
    }

    @Test
    void isBlindOnlyWhileAllResourcesHaveBeenFailingForLong() throws Exception {
        Call maps = begin();
        Informer<String> secrets = factory.informer(InformerSpec.of(Resources.SECRETS, ApiObject::name));
        factory.start();
        Call second = server.next();
        second.event("BOOKMARK", bookmark(10, true));
        secrets.synced().get(30, TimeUnit.SECONDS);

        maps.cut();
        Call query = server.next();
        aheadNanos.addAndGet(InformerFactory.BLIND_AFTER.toNanos());
        assertThat(factory.isBlind()).isFalse();
        second.cut();
        server.next();
        aheadNanos.addAndGet(InformerFactory.BLIND_AFTER.toNanos());
        assertThat(factory.isBlind()).isTrue();

        tellVersion(query, 10);
        server.next().event("BOOKMARK", bookmark(11, false));
        Await.until("one resource is watched again", () -> !factory.isBlind());
    }

    @Test
    void aWatchThatEndedInOrderIsCurrentOnlyIfItResumesSoon() {
        Freshness freshness = new Freshness(aheadNanos::get);
        freshness.listed();
        freshness.ended();
        freshness.resuming("12");
        freshness.reached("11");
        aheadNanos.addAndGet(Freshness.RESUME_NANOS);
        assertThat(freshness.isCurrent()).isTrue();

        freshness.ended();
        assertThat(freshness.isCurrent()).isTrue();
        aheadNanos.addAndGet(Freshness.RESUME_NANOS);
        assertThat(freshness.isCurrent()).isFalse();
    }

    @Test
    void goesOnAtAnotherServerWhenOneDies() throws Exception {
        factory.close();
        try (ScriptedServer other = new ScriptedServer();
                ApiClient both = ApiClient.create(ScriptedServer.options(server.uri(), other.uri()), registry);
                InformerFactory ours = new InformerFactory(both, registry, System::nanoTime, new Random(1), 1,
                        20)) {
            Informer<String> one = ours.informer(InformerSpec.of(Resources.CONFIG_MAPS, object -> object.name()));
            ours.start();
            List<ScriptedServer> servers = new ArrayList<>(List.of(server, other));
            Await.until("a server is asked", () -> !server.idle() || !other.idle());
            if (server.idle()) {
                Collections.reverse(servers);
            }
            Call call = servers.getFirst().next();
            call.event("ADDED", object("a", 3));
            call.event("BOOKMARK", bookmark(10, true));
            one.synced().get(30, TimeUnit.SECONDS);
            call.cut();
            servers.getFirst().close();
            resumed(servers.getLast(), 10);
        }
    }

    @Test
    void whenTheDataWerePutBackItListsAgain() throws Exception {
        Call call = begin();
        call.event("MODIFIED", object("a", 500));
        hears("updated a 500");
        Informer.Write lost = informer.write(501);
        call.end();
        tellVersion(server.next(), 20);
        call = server.next();
        beginsAnew(call);
        Informer.Write pending = informer.write(22);
        assertThat(informer.hasSeen(lost)).isFalse();
        call.event("ADDED", object("a", 3));
        call.event("BOOKMARK", bookmark(20, true));
        hears("updated a 3", "deleted b");
        call.event("ADDED", object("c", 21));
        hears("added c 21");
        Await.until("the informer has version 21", () -> informer.hasSeen(21));
        assertThat(informer.hasSeen(500)).isFalse();
        assertThat(informer.hasSeen(lost)).as("a write that the restore undid").isTrue();
        assertThat(informer.hasSeen(lost.later(pending))).as("a write after the list was requested").isFalse();
    }

    @Test
    void indexesFollow() throws Exception {
        Index<String> byVersion = new Index<>("version", (key, value) -> List.of(value));
        Informer<String> indexed = factory.informer(
                InformerSpec.<String>of(Resources.CONFIG_MAPS, object -> object.resourceVersion()).indexed(byVersion));
        Call call = begin();
        indexed.synced().get(30, TimeUnit.SECONDS);
        assertThat(indexed.byIndex(byVersion, "3")).containsExactly("3");
        call.event("MODIFIED", object("a", 5));
        hears("updated a 5");
        call.event("DELETED", object("b", 6));
        hears("deleted b");
        call.event("ADDED", object("c", 7));
        hears("added c 7");
        call.event("BOOKMARK", bookmark(20, false)); // the other informer hears each event first
        Await.until("the informer has version 20", () -> indexed.hasSeen(20));
        assertThat(indexed.indexKeys(byVersion)).containsExactlyInAnyOrder("5", "7");
        assertThat(indexed.byIndex(byVersion, "3")).isEmpty();
    }
}
