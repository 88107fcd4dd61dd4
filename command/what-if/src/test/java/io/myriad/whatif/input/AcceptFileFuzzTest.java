package io.myriad.whatif.input;

import java.util.List;

import io.myriad.terminal.UserError;
import io.myriad.testing.FuzzTarget;

final class AcceptFileFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        try {
            AcceptFile.parse("a.yaml", text(input));
        } catch (UserError e) {
            // the documented error
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("", "[]",
                "{apiVersion: config.myriad.io/v1alpha1, kind: AcceptedFindings, findings: [{code: down, object: Pod a}]}");
    }
}
