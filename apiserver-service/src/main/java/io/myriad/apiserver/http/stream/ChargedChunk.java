package io.myriad.apiserver.http.stream;

/**
 * A chunk whose memory is charged to a user until it has been sent or dropped.
 *
 * @param release releases the memory
 */
record ChargedChunk(BodyChunk chunk, Runnable release) implements BodyChunk {

    @Override
    public int add(byte[] bytes, int offset, int length) {
        return chunk.add(bytes, offset, length);
    }

    @Override
    public boolean isEmpty() { return chunk.isEmpty(); }

    @Override
    public boolean isFull() { return chunk.isFull(); }

    @Override
    public void send(Runnable sent) {
        chunk.send(() -> {
            release.run();
            sent.run();
        });
    }

    @Override
    public void drop() {
        chunk.drop();
        release.run();
    }
}
