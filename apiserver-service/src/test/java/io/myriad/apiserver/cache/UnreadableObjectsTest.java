package io.myriad.apiserver.cache;

import java.util.Map;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.Envelope;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.KeyValueStore.Removal;
import io.myriad.apiserver.storage.ObjectStorage.ListQuery;
import io.myriad.apiserver.storage.ObjectStorage.VersionMatch;
import io.myriad.apiserver.storage.ObjectStorage.WatchQuery;
import io.myriad.apiserver.storage.Selection;
import io.myriad.apiserver.storage.WatchCursor;

import static io.myriad.apiserver.cache.CacheFixture.query;
import static io.myriad.apiserver.cache.CacheFixture.select;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A value that cannot be decoded fails the reads that could contain it, and no others. */
final class UnreadableObjectsTest {
    private static final String KEY = "/registry/pods/a/m";
    private static final byte[] GARBAGE = {1, 2, 3};
    private static final Selection ALL = select("", "", "");

    private final CacheFixture fixture = new CacheFixture(1, CacheFixture.SMALL);
    private final WatchCache cache = fixture.cache;

    @AfterEach
    void close() {
        fixture.close();
    }

    private static void assertFails(StatusReason reason, Runnable read) {
        assertThatThrownBy(read::run).hasMessageContaining(KEY).isInstanceOfSatisfying(StatusException.class,
                failure -> assertThat(failure.status().reason()).isEqualTo(reason));
    }

    private WatchCursor watch(Selection selection, long from) {
        return cache.watch(new WatchQuery(selection, Long.toString(from), null, false), () -> {});
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyReadsThatCouldContainItFail(boolean cacheWasReady) {
        if (cacheWasReady) {
            cache.consistent();
        }
        fixture.store.create(KEY, GARBAGE, 0);
        fixture.writeElsewhere("a", "first", "");
        fixture.writeElsewhere("b", "other", "");

        assertFails(StatusReason.INTERNAL_ERROR, () -> cache.get("a", "m", ""));
        for (Selection selection : new Selection[]{ALL, select("a", "", ""), select("a", "app=web", ""),
                select("", "", "spec.nodeName=n2"), select("a", "", "metadata.name=m")}) {
            assertFails(StatusReason.STORE_READ_ERROR, () -> cache.list(query(selection)));
            assertFails(StatusReason.STORE_READ_ERROR,
                    () -> cache.watch(new WatchQuery(selection, "", true, true), () -> {}));
        }
        assertFails(StatusReason.INTERNAL_ERROR, () -> cache.get("a", "m", "0"));
        assertThat(cache.get("a", "first", "")).isNotNull();
        assertThat(cache.list(query(select("b", "", ""))).items()).hasSize(1);
        assertThat(cache.list(query(select("a", "", "metadata.name=first"))).items()).hasSize(1);
        String next = cache.list(new ListQuery(ALL, "", VersionMatch.UNSET, 1, "")).continueToken();
        assertFails(StatusReason.STORE_READ_ERROR,
                () -> cache.list(new ListQuery(ALL, "", VersionMatch.UNSET, 1, next)));
        assertThat(fixture.storages.failures().get("object " + KEY))
                .contains("kubectl delete --raw '/api/v1/namespaces/a/pods/m?ignoreStoreReadError");
    }

    @Test
    void aListFromTheStoreFails() {
        try (CacheFixture unwatched = new CacheFixture(1, CacheFixture.SMALL, false)) {
            unwatched.store.create(KEY, GARBAGE, 0);
            assertFails(StatusReason.STORE_READ_ERROR,
                    () -> unwatched.cache.list(new ListQuery(ALL, "", VersionMatch.UNSET, 5, "")));
        }
    }

    @Test
    void watchesThatCouldSelectItEndInsteadOfReportingADeletion() {
        long created = fixture.create("a", "m", "n1", Map.of()).resourceVersion();
        try (WatchCursor all = watch(ALL, created);
                WatchCursor otherNode = watch(select("", "", "spec.nodeName=n2"), created);
                WatchCursor otherNamespace = watch(select("b", "", ""), created)) {
            fixture.store.replace(KEY, created, GARBAGE, 0);
            cache.consistent();

            for (WatchCursor ended : new WatchCursor[]{all, otherNode}) {
                assertThat(requireNonNull(requireNonNull(ended.poll()).status()).reason())
                        .isEqualTo(StatusReason.EXPIRED);
            }
            assertThat(otherNamespace.poll()).isNull();
        }
    }

    @Test
    void aMalformedSpecIsUnreadableAndCanBeDeleted() {
        fixture.store.create(KEY, Envelope.wrap("v1", "Pod", new byte[]{0x0a, 3, 0x0a, 1, 'm', 0x12, 2, 0x12, 9}), 0);
        assertFails(StatusReason.STORE_READ_ERROR, () -> cache.list(query(ALL)));

        assertThat(cache.removeUnreadable("a", "m", true)).isEqualTo(Removal.REMOVED);
        assertThat(cache.removeUnreadable("a", "m", false)).isEqualTo(Removal.REMOVED);
        assertThat(cache.removeUnreadable("a", "m", false)).isEqualTo(Removal.MISSING);
        assertThat(cache.list(query(ALL)).items()).isEmpty();
        assertThat(fixture.storages.failures()).isEmpty();
    }

    @Test
    void overwritingTheValueRepairsIt() {
        long broken = fixture.store.create(KEY, GARBAGE, 0);
        cache.consistent();
        fixture.writeElsewhere("a", "m", "");

        assertThat(cache.list(query(ALL)).items()).extracting(CachedObject::name).containsExactly("m");
        assertThat(cache.removeUnreadable("a", "m", false)).isEqualTo(Removal.READABLE);
        assertFails(StatusReason.STORE_READ_ERROR,
                () -> cache.list(new ListQuery(ALL, Long.toString(broken), VersionMatch.EXACT, 0, "")));
    }
}
