package io.myriad.local.settings;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

import io.myriad.local.settings.ExtraFlags.Flag;
import io.myriad.terminal.UserError;

/** Resolves user-supplied paths that no shell has expanded: in files, and after the {@code =} of a flag. */
final class UserPaths {
    private UserPaths() {}

    /** Expands a leading {@code ~/} and resolves a relative path against the base. An empty path stays empty. */
    static String resolve(Path base, String path) {
        try {
            return path.isEmpty()
                    ? ""
                    : path.startsWith("~/")
                            ? Path.of(System.getProperty("user.home"), path.substring(2)).toString()
                            : base.resolve(path).toString();
        } catch (InvalidPathException e) {
            throw new UserError("invalid path: " + e.getReason(), e);
        }
    }

    /** Resolves the values of all flags that name files. */
    static ExtraFlags resolve(Path base, ExtraFlags flags) {
        return flags.map((String service,
                Flag flag) -> flag.namesInput() || flag.namesOutput() ? flag.with(resolve(base, flag.value())) : flag);
    }
}
