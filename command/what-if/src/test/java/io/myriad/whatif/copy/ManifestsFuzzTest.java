package io.myriad.whatif.copy;

import java.util.ArrayList;
import java.util.List;

import io.myriad.terminal.UserError;
import io.myriad.testing.FuzzTarget;

final class ManifestsFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        try {
            Manifests.read("a.yaml", text(input), new ArrayList<>());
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
