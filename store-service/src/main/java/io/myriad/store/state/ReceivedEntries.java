package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

import org.jspecify.annotations.Nullable;

import io.myriad.store.page.PageTransaction;

/**
 * Writes the entries of a state that replaces the page file's. A value stays as it is, a compressed one if the file can take its
 * dictionary, under a number of its own.
 */
final class ReceivedEntries implements StateExport.Sink, AutoCloseable {

    private final PageTransaction transaction;
    private final VersionWriter writer;
    private final CheckpointValues values;
    private final @Nullable VersionIndex index;
    /** The sender's dictionaries, by its numbers. */
    private final Map<Integer, byte[]> dictionaries = new HashMap<>();
    /** This file's number for each of the sender's, once a value has needed it. */
    private final Map<Integer, OptionalInt> numbers = new HashMap<>();
    private final VersionReader reader = new VersionReader(this::dictionary);
    private boolean asStored;

    /** @param index receives each version; null if the new state gets no index */
    ReceivedEntries(PageTransaction transaction, VersionWriter writer, CheckpointValues values,
            @Nullable VersionIndex index) {
        this.transaction = transaction;
        this.writer = writer;
        this.values = values;
        this.index = index;
    }

    @Override
    public void asStored() {
        asStored = true;
    }

    @Override
    public void accept(ByteBuffer key, ByteBuffer value) throws IOException {
        if (StateEntries.isDictionary(key)) {
            dictionaries.put(StateEntries.dictionaryNumber(key), StateEntries.bytes(value));
        } else if (!StateEntries.isVersion(key)) {
            transaction.put(StateEntries.bytes(key), value);
        } else {
            if (index != null) {
                index.add(key, value);
            }
            putVersion(StateEntries.modRevision(key), StateEntries.subRevision(key), value);
        }
    }

    private void putVersion(long modRevision, int subRevision, ByteBuffer value) throws IOException {
        boolean keepsForm = asStored && !values.allowsReferences() && writer.acceptsAsStored(modRevision, subRevision);
        if (keepsForm && !StateEntries.isCompressed(value) && !StateEntries.isReference(value)) {
            transaction.put(StateEntries.versionKey(modRevision, subRevision), value);
            return;
        }
        OptionalInt dictionary = keepsForm && StateEntries.isCompressed(value)
                ? ownNumber(StateEntries.dictionary(value))
                : OptionalInt.empty();
        if (dictionary.isPresent()) {
            writer.putCompressed(modRevision, subRevision, StateEntries.content(value), dictionary.getAsInt());
        } else {
            values.put(writer, modRevision, subRevision, reader.keyValue(modRevision, value),
                    StateEntries.isTombstone(value));
        }
    }

    private @Nullable ByteBuffer dictionary(int sent) {
        byte[] dictionary = dictionaries.get(sent);
        return dictionary == null ? null : ByteBuffer.wrap(dictionary);
    }

    private OptionalInt ownNumber(int sent) throws IOException {
        OptionalInt own = numbers.get(sent);
        if (own == null) {
            byte[] dictionary = dictionaries.get(sent);
            own = sent == 0 ? OptionalInt.of(0) : dictionary == null ? OptionalInt.empty() : writer.adopt(dictionary);
            numbers.put(sent, own);
        }
        return own;
    }

    @Override
    public void close() {
        reader.close();
    }
}
