package io.myriad.check.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import io.myriad.local.cluster.ClusterDirectory;

/**
 * The outcome, as a file in the cluster's directory.
 *
 * @param exitCode that of the verdict, or {@link #ERROR}
 * @param output the report, or the message of the error
 * @param rbac the manifests of the roles that the operator's requests need; empty if no run has finished
 * @param verdicts the verdict of each check, as {@code CHECK=VERDICT}
 */
public record CheckResponse(int exitCode, String output, String rbac, List<String> verdicts) {
    public static final int ERROR = 1;

    public static CheckResponse error(String message) {
        return new CheckResponse(ERROR, message, "", List.of());
    }

    /** Returns empty if the program has ended without a response. */
    public static Optional<CheckResponse> read(ClusterDirectory cluster) throws IOException {
        if (!Files.exists(file(cluster))) {
            return Optional.empty();
        }
        Form form = Form.read(file(cluster));
        return Optional.of(new CheckResponse(Integer.parseInt(form.text("exitCode", "")), form.text("output", ""),
                form.text("rbac", ""), form.all("verdicts")));
    }

    public void write(ClusterDirectory cluster) throws IOException {
        new Form().with("exitCode", exitCode).with("output", output).with("rbac", rbac).withAll("verdicts", verdicts)
                .write(file(cluster));
    }

    private static Path file(ClusterDirectory cluster) {
        return cluster.root().resolve("response");
    }
}
