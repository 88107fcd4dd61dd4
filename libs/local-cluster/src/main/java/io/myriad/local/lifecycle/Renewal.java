package io.myriad.local.lifecycle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import io.myriad.files.FileErrors;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Pki;
import io.myriad.local.kubeconfig.KubeconfigFile;
import io.myriad.terminal.UserError;

/** Brings the keys of a running cluster, and the files that follow from them, up to date. Its services reload them. */
public final class Renewal {
    private Renewal() {}

    /**
     * Issues the certificates that are due, and updates the user's kubeconfig.
     *
     * @throws UserError if a CA or the service account key is missing, since running services would reject a new one
     */
    public static void run(Session session, ClusterState state) throws IOException {
        Cluster cluster = state.cluster();
        Pki pki = cluster.directory().pki();
        Optional<Path> missing = pki.keyFiles().stream().filter(Files::notExists).findFirst();
        if (missing.isPresent()) {
            throw new UserError(
                    missing.get() + " is missing, and cannot be replaced while services run. Restore it, or "
                            + cluster.restartAdvice());
        }
        Path administrator = pki.kubeconfig(Pki.Identity.ADMIN);
        String before = Files.exists(administrator) ? Files.readString(administrator) : "";
        cluster.directory().prepare();
        pki.ensureServices(cluster.certificates(), session.clock());
        // The API servers bind a new administrator's group while its key is generated.
        new Launcher(session, state).writeBootstrapObjects(false);
        pki.ensureUser(cluster.certificates(), session.clock());
        String after = Files.readString(administrator);
        if (after.equals(before)) {
            return;
        }
        String copies = "'" + cluster.command("get kubeconfig") + "'";
        try {
            new KubeconfigFile(state.kubeconfig()).updateCredentials(after);
            session.progress().line("Renewed the administrator's certificate. Replace copies of the kubeconfig with "
                    + copies + ".");
        } catch (IOException e) {
            session.progress().line("Renewed the administrator's certificate, but cannot update " + state.kubeconfig()
                    + ": " + FileErrors.describe(e) + "\nTo get the new kubeconfig, run " + copies + ".");
        }
    }
}
