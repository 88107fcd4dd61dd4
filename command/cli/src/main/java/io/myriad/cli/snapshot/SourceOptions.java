package io.myriad.cli.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.Version;

import static io.myriad.cli.command.CommandSpecs.flag;

/**
 * The flags of the commands that load a snapshot.
 *
 * @param credentials whether the snapshot's CAs and service account key are restored
 * @param encryptionKeys a file of {@code myriad encrypt --export}
 */
public record SourceOptions(Optional<Path> identity, boolean credentials, Optional<Path> encryptionKeys,
        boolean ignoresUnreadable) {
    static final String IDENTITY = "--identity";
    static final String CREDENTIALS = "--restore-credentials";
    static final String ENCRYPTION_KEYS = "--encryption-keys";
    static final String IGNORE_UNREADABLE = "--ignore-unreadable";
    /** The names of all these flags. */
    public static final List<String> NAMES = List.of(IDENTITY, CREDENTIALS, ENCRYPTION_KEYS, IGNORE_UNREADABLE);

    static OptionSpec identityOption() {
        return OptionSpec.builder(IDENTITY).type(Path.class).paramLabel("FILE")
                .description("the private key for an encrypted snapshot, as age-keygen writes it").build();
    }

    public static CommandSpec addTo(CommandSpec spec) {
        return spec.addOption(identityOption())
                .addOption(flag(CREDENTIALS, "take the snapshot's CAs and service account key, which makes the"
                        + " kubeconfigs, nodes and tokens of its time valid again"))
                .addOption(OptionSpec.builder(ENCRYPTION_KEYS).type(Path.class).paramLabel("FILE")
                        .description("keys for encryption at rest that 'myriad encrypt' has exported").build())
                .addOption(flag(IGNORE_UNREADABLE, "load the snapshot even if some objects cannot be decrypted"));
    }

    public static SourceOptions read(ParseResult arguments) {
        return new SourceOptions(Arguments.file(arguments, IDENTITY), Arguments.isSet(arguments, CREDENTIALS),
                Arguments.file(arguments, ENCRYPTION_KEYS), Arguments.isSet(arguments, IGNORE_UNREADABLE));
    }

    /** Opens a snapshot with the private key, if there is one. */
    public SnapshotFile open(Path file) throws IOException {
        return SnapshotFile.open(file, identity, Version.number());
    }
}
