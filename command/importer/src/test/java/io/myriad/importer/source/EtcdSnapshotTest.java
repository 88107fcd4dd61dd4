package io.myriad.importer.source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Random;
import java.util.SortedMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.importer.copy.ClusterCopy;
import io.myriad.importer.copy.Copy;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.Notes;
import io.myriad.importer.copy.StoreValues;
import io.myriad.store.state.EtcdKeyValues;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class EtcdSnapshotTest {
    @TempDir
    Path directory;

    @Test
    void readsTheObjectsAndRefusesATruncatedFile() throws IOException {
        SortedMap<String, byte[]> values = StoreValues.of(Bundles.read(DumpTest.YAML.getBytes(UTF_8)).objects());
        values.put("/registry/secrets/c/key", "k8s:enc:aescbc:v1:key:".getBytes(UTF_8));
        values.put("/registry/configmaps/c/key", "k8s:enc:aescbc:v1:key:".getBytes(UTF_8));
        values.put("compact_rev_key", "12".getBytes(UTF_8));
        values.put("empty", new byte[0]);
        Path file = directory.resolve("snapshot.db");
        EtcdKeyValues.write(file, values);

        Notes notes = new Notes();
        ClusterCopy second = new ClusterCopy(notes, InstantSource.system(), new Random(2));
        EtcdSnapshot.read(file, second::add, notes);
        Copy result = second.finish();

        assertThat(EtcdSnapshot.isOne(file)).isTrue();
        assertThat(StoreValues.of(result.objects()).get("/registry/minions/a"))
                .isEqualTo(values.get("/registry/minions/a"));
        assertThat(result.report().text()).contains(
                "encrypted at rest (/registry/configmaps/c/key, /registry/secrets/c/key)",
                "(compact_rev_key, empty)");
        assertThat(Bundles.gaps(result)).containsExactly("LEFT_OUT ConfigMap c");
        assertThat(result.gaps().wasRead(Key.CLAIM)).isTrue();
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 9_000));
        assertThatThrownBy(() -> EtcdSnapshot.read(file, second::add, notes)).hasMessageContaining("truncated");
    }
}
