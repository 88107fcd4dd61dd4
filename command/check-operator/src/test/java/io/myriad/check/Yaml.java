package io.myriad.check;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Snapshot;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.SourceFile;

/** Objects for tests. */
public final class Yaml {
    private Yaml() {}

    public static List<Manifest> manifests(String text) {
        return Manifest.parse(List.of(new SourceFile("test.yaml", text)));
    }

    /** Returns the state of these objects; kinds in the group example.com count as custom. */
    public static Snapshot snapshot(String... objects) {
        return Snapshot.of(Stream.of(objects).map(text -> manifests(text).getFirst())
                .map(manifest -> new Snapshot.Item(
                        new ObjectKey("", manifest.kind().toLowerCase(Locale.ROOT) + "s", manifest.namespace(),
                                manifest.name()),
                        manifest.object(), manifest.type().group().equals("example.com"), false))
                .toList());
    }
}
