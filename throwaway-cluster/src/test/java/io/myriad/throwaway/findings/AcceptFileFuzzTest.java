package io.myriad.throwaway.findings;

import java.util.List;
import java.util.Set;

import io.myriad.terminal.UserError;
import io.myriad.testing.FuzzTarget;

final class AcceptFileFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        try {
            Acceptance.unused(new AcceptFile(List.of("down"), Set.of()).parse("a.yaml", text(input)),
                    List.of(new Acceptance.Subject("down", "Pod shop/a", "a".repeat(100))));
        } catch (UserError e) {
            // the documented error
        }
    }

    @Override
    protected List<String> examples() {
        String file = "{apiVersion: config.myriad.io/v1alpha1, kind: AcceptedFindings, findings: [%s]}";
        return List.of("", "[]", file.formatted("{code: down, object: Pod a}"),
                file.formatted("{code: down, kind: Pod, name: 's*/*', cause: '" + "*a".repeat(40) + "*b'}"));
    }
}
