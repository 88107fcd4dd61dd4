package io.myriad.cli.rotate;

import java.io.IOException;
import java.util.List;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.installation.InstallationOptions;
import io.myriad.cli.keys.Administrator;
import io.myriad.local.lifecycle.Session;

import static io.myriad.cli.command.CommandSpecs.command;

/** {@code rotate admin}: revokes the administrator's kubeconfig, and issues a new one. */
public final class RotateAdminCommand {
    private RotateAdminCommand() {}

    public static CommandSpec spec() {
        return InstallationOptions.addTo(command(RotateAdminCommand::run,
                "Revoke all copies of the administrator's kubeconfig, and issue a new one."))
                .addOption(InstallationOptions.waitOption());
    }

    private static void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        InstallationOptions.changeUpgraded(arguments, session, (installation, pki, limit) -> {
            pki.replaceAdminGroup();
            installation.publishKeys(pki, List.of(pki.adminGroupFile()), limit);
            session.progress().step("Binding the new administrator", _ -> {
                Administrator.await(installation, pki, limit);
                return "";
            });
            session.progress()
                    .line("""
                            The previous administrator has no permissions any more. Get the new kubeconfig with 'myriad get kubeconfig'.
                            If the old one may have been used by others, review the bindings, and run 'myriad rotate ca'.""");
        });
    }
}
