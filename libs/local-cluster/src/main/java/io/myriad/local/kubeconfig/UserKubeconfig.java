package io.myriad.local.kubeconfig;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.myriad.control.client.ClientOptions;
import io.myriad.control.kubeconfig.Host;
import io.myriad.control.kubeconfig.KubeConfigFiles;
import io.myriad.control.kubeconfig.KubeContext;
import io.myriad.terminal.UserError;

/** Reads a user's kubeconfig files for a command. Invalid files cause a {@link UserError}. */
public final class UserKubeconfig {
    private UserKubeconfig() {}

    private interface Query<T> {
        T apply(KubeConfigFiles files) throws IOException;
    }

    /** Returns the client options for the named context, or for the current one if the name is empty. */
    public static ClientOptions read(List<Path> files, String context, String userAgent) throws IOException {
        return query(files, merged -> merged.context(context).forUser(Host.system(), userAgent));
    }

    /** Returns the named context, or the current one if the name is empty. It obtains no credentials. */
    public static KubeContext context(List<Path> files, String name) throws IOException {
        return query(files, merged -> merged.context(name));
    }

    /** Returns the sorted names of the contexts in these files. */
    public static List<String> contexts(List<Path> files) throws IOException {
        return query(files, KubeConfigFiles::contexts);
    }

    private static <T> T query(List<Path> files, Query<T> query) throws IOException {
        try {
            return query.apply(KubeConfigFiles.read(files));
        } catch (IllegalArgumentException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }
}
