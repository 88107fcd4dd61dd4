package io.myriad.api.codec;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.output.ProtobufToJson;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.testing.RandomObjects;
import io.myriad.testing.FuzzTarget;

/** The first byte selects the type, and the rest is read as a message and as a stored object. */
class ProtobufFuzzTest extends FuzzTarget {
    private static final List<ObjectType> TYPES = Stream.of("io.k8s.api.core.v1.Pod", "io.k8s.api.core.v1.Secret",
            "io.k8s.api.apps.v1.ControllerRevision", "io.k8s.api.coordination.v1.Lease",
            "io.k8s.api.authorization.v1.SubjectAccessReview",
            "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition")
            .map(Schema.builtin()::type).toList();

    @Override
    protected void accept(byte[] input) {
        if (input.length == 0) {
            return;
        }
        ObjectType type = TYPES.get(Math.floorMod(input[0], TYPES.size()));
        byte[] message = Arrays.copyOfRange(input, 1, input.length);
        for (Runnable reader : List.<Runnable>of(() -> Envelope.parse(message),
                () -> ProtobufWriter.write(ProtobufReader.read(message, 0, message.length, type), type),
                () -> ProtobufToJson.transcode(message, 0, message.length, type, "", "", new ByteArraySink()),
                () -> readMetadata(ObjectBytes.of(Envelope.wrap("v1", "Pod", message))))) {
            try {
                reader.run();
            } catch (MalformedException rejected) {
                // the documented error
            }
        }
    }

    private static void readMetadata(ObjectBytes object) {
        object.name();
        object.creationSeconds();
        object.labels((key, value) -> {});
        object.ownerReferences(owner -> {});
        object.withResourceVersion(7);
    }

    @Override
    protected List<byte[]> binaryExamples() {
        List<byte[]> examples = new ArrayList<>();
        for (ObjectType type : TYPES) {
            byte[] message = ProtobufWriter.write((ObjectNode) new RandomObjects(new Random(1), 0.5).of(type), type);
            examples.add(ByteBuffer.allocate(1 + message.length).put((byte) examples.size()).put(message).array());
        }
        return examples;
    }
}
