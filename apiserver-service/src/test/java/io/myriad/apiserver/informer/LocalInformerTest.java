package io.myriad.apiserver.informer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.JsonIndexer;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.testing.InMemoryStore;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(60)
class LocalInformerTest {
    private final ObjectStorage storage = new InMemoryStore().storage("configmaps",
            new JsonIndexer(Schema.builtin().type("io.k8s.api.core.v1.ConfigMap"), Map.of()));
    private final BlockingQueue<String> handled = new LinkedBlockingQueue<>();
    private final AtomicBoolean failing = new AtomicBoolean(true);

    private void create(String name) {
        storage.create("ns", name, ("{\"metadata\":{\"name\":\"" + name + "\"}}").getBytes(StandardCharsets.UTF_8), 0);
    }

    @Test
    void isDrainedOnlyWhenItsHandlerHasSeenTheCachedEvents() throws Exception {
        try (LocalInformer informer = new LocalInformer("configmaps", storage,
                LocalInformer.Handler.ofAny(() -> handled.add("change")))) {
            informer.start().synced().get();
            for (int count = 1; count <= 100; count++) {
                create("map-" + count);
                storage.list(new ObjectStorage.ListQuery(LocalInformer.EVERYTHING, "", ObjectStorage.VersionMatch.UNSET,
                        0, ""));
                informer.drained().get();
                assertThat(handled).hasSize(count);
            }
        }
    }

    static Stream<Runnable> failures() {
        return Stream.of(() -> {
            throw new StackOverflowError();
        }, () -> {
            throw new IllegalStateException("a bug");
        }, () -> {
            throw new StatusException(Status.internal("denied by a webhook"));
        });
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("failures")
    void anObjectFailsAloneAndIsRetried(Runnable failure) throws Exception {
        create("bad");
        create("listed");
        LocalInformer.Handler handler = new LocalInformer.Handler() {
            @Override
            public void changed(CachedObject object) {
                if (object.name().startsWith("bad") && failing.get()) {
                    failure.run();
                }
                handled.add(object.name());
            }

            @Override
            public void removed(String namespace, String name) {}
        };
        try (LocalInformer informer = new LocalInformer("configmaps", storage, handler)) {
            informer.start().synced().get();
            assertThat(handled.take()).isEqualTo("listed");

            create("bad-too");
            create("watched");
            assertThat(handled.take()).isEqualTo("watched");

            failing.set(false);
            assertThat(List.of(handled.take(), handled.take())).containsExactlyInAnyOrder("bad", "bad-too");
        }
    }
}
