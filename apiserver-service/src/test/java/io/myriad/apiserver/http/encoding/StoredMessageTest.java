package io.myriad.apiserver.http.encoding;

import java.util.Random;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ProtobufReader;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.SharedBases;
import io.myriad.apiserver.storage.testing.LargePods;
import io.myriad.apiserver.storage.testing.TestPods;

import static org.assertj.core.api.Assertions.assertThat;

class StoredMessageTest {
    @ParameterizedTest
    @CsvSource({"WHOLE, true, true", "WITHOUT_MANAGED_FIELDS, true, false", "METADATA, false, true",
            "METADATA_WITHOUT_MANAGED_FIELDS, false, false"})
    void isTheSamePartOfAnObjectWithAndWithoutABase(StoredMessage part, boolean content, boolean managedFields) {
        SharedBases bases = new SharedBases();
        Random random = new Random(1);
        for (int i = 0; i < 10; i++) {
            ObjectNode pod = LargePods.tree(0, "p" + i, random);
            if (i % 3 == 0) {
                pod.withObjectProperty("metadata").remove("managedFields");
            }
            CachedObject whole = LargePods.object(pod);
            CachedObject shared = bases.share(whole, null);
            if (!managedFields) {
                pod.withObjectProperty("metadata").remove("managedFields");
            }
            if (!content) {
                pod.retain("metadata");
            }

            byte[] message = part.bytes(shared);

            assertThat(shared).isNotSameAs(whole);
            assertThat(message).isEqualTo(part.bytes(whole)).hasSize(part.size(shared));
            assertThat(read(message)).isEqualTo(read(LargePods.message(pod)));
        }
    }

    private static ObjectNode read(byte[] message) {
        return ProtobufReader.read(message, 0, message.length, TestPods.type());
    }
}
