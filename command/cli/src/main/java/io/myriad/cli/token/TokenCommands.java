package io.myriad.cli.token;

import picocli.CommandLine.Model.CommandSpec;

import io.myriad.local.settings.Setting;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.group;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.outputOption;
import static io.myriad.cli.command.CommandSpecs.positional;
import static io.myriad.cli.command.CommandSpecs.text;

/** The commands below {@code token}, and their flags. */
public final class TokenCommands {
    static final String TTL = "--ttl";
    static final String DEFAULT_TTL = "24h";
    static final String PRINT_JOIN_COMMAND = "--print-join-command";

    private TokenCommands() {}

    public static CommandSpec spec() {
        CommandSpec create = named(command(new TokenCreateCommand(), "Create a token and print it."))
                .addOption(text(TTL, Setting.WAIT.placeholder(),
                        "lifetime of the token, such as 30m; 0 means it never expires (" + DEFAULT_TTL + ")"))
                .addOption(flag(PRINT_JOIN_COMMAND, "print the full 'kubeadm join' command instead of only the token"))
                .addOption(outputOption());
        CommandSpec list = named(command(new TokenListCommand(), "List the tokens.")).addOption(outputOption());
        CommandSpec delete = named(command(new TokenDeleteCommand(), "Delete a token."))
                .addPositional(positional("TOKEN", "the token or its ID, which is the first six characters"));
        return group("token", "Manage the bootstrap tokens with which real nodes join a cluster.")
                .addSubcommand("create", create).addSubcommand("list", list).addSubcommand("delete", delete);
    }
}
