package io.myriad.throwaway;

import java.util.List;

import io.myriad.terminal.UserError;
import io.myriad.testing.FuzzTarget;

final class DocumentsFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        try {
            Documents.parse("a.yaml", text(input));
        } catch (UserError e) {
            // the documented error
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("{apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: Pod, metadata: {name: a}}]}",
                "{apiVersion: v1, kind: Cart, metadata: {name: a}, items: [1]}", "items: 3", "[]");
    }
}
