package io.myriad.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

import io.myriad.api.StatusException;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.cli.command.ProgramFailure;
import io.myriad.cli.command.Spelling;
import io.myriad.cli.command.Version;
import io.myriad.control.client.TransportException;
import io.myriad.files.ControlCharacters;
import io.myriad.files.FileErrors;
import io.myriad.files.UrlPasswords;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/** The {@code myriad} command. Its exit code is 0 on success and 1 on failure; some commands have additional ones. */
public final class Myriad {
    /** The conventional exit code after Ctrl-C. */
    private static final int INTERRUPTED = 130;

    private Myriad() {}

    /** Runs one command. */
    public static void main(String... arguments) {
        configureLibraries();
        Thread command = Thread.currentThread();
        CountDownLatch ended = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> interrupt(command, ended), "interrupt"));
        int exitCode = 1;
        try {
            exitCode = run(Session.ofProcess(), arguments);
        } finally {
            ended.countDown();
        }
        System.exit(exitCode);
    }

    /** Keeps libraries from logging to the terminal, and from setup work that a short-lived process does not need. */
    private static void configureLibraries() {
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        System.setProperty("io.netty.handler.ssl.noOpenSsl", "true");
        System.setProperty("io.netty.noUnsafe", "true");
        System.setProperty("io.netty.jfr.enabled", "false");
        System.setProperty("io.netty.allocator.type", "unpooled");
        System.setProperty("io.netty.leakDetection.level", "disabled");
    }

    /** On Ctrl-C, interrupts the command's thread and waits for it to clean up. */
    static void interrupt(Thread command, CountDownLatch ended) {
        try {
            if (ended.getCount() > 0) {
                command.interrupt();
                ended.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isInterruption(Throwable failure) {
        Throwable cause = failure;
        while (cause != null && !(cause instanceof InterruptedException)
                && !(cause instanceof ClosedByInterruptException)) {
            cause = cause.getCause();
        }
        return cause != null || Thread.currentThread().isInterrupted();
    }

    /** Runs one command and returns its exit code. */
    static int run(Session session, String... arguments) {
        CommandLine commandLine = Commands.commandLine();
        PrintWriter out = new PrintWriter(session.terminal().out(), true);
        try {
            CommandSpecs.find(commandLine, List.of(arguments));
            ParseResult result = commandLine.parseArgs(arguments);
            while (result.hasSubcommand() && !result.isUsageHelpRequested() && !result.isVersionHelpRequested()) {
                result = result.subcommand();
            }
            if (result.isVersionHelpRequested()) {
                session.terminal().out().println(Version.text());
                return 0;
            }
            CommandLine command = result.commandSpec().commandLine();
            if (result.isUsageHelpRequested() || !(command.getCommandSpec().userObject() instanceof Action action)) {
                command.usage(out);
                return result.isUsageHelpRequested() ? 0 : 1;
            }
            action.run(result, session);
            return 0;
        } catch (ParameterException e) {
            String command = e.getCommandLine().getCommandSpec().qualifiedName();
            return failed(session, describe(e) + " (see '" + command + " --help')", e);
        } catch (ProgramFailure e) {
            return e.exitCode();
        } catch (UserError | StatusException | TransportException e) {
            return failed(session, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            return failed(session, FileErrors.describe(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return INTERRUPTED;
        }
    }

    private static int failed(Session session, String message, Exception cause) {
        if (isInterruption(cause)) {
            return INTERRUPTED; // The user interrupted the command, so no message is needed.
        }
        session.terminal().err().println("myriad: " + ControlCharacters.escapeWithinLines(UrlPasswords.mask(message)));
        if (session.environment().containsKey("MYRIAD_DEBUG")) {
            cause.printStackTrace(session.terminal().err());
        }
        return 1;
    }

    private static String describe(ParameterException failure) {
        if (!(failure instanceof UnmatchedArgumentException unmatched)) {
            return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
        }
        Set<String> flags = failure.getCommandLine().getCommandSpec().optionsMap().keySet();
        String word = unmatched.getUnmatched().getFirst();
        if (word.startsWith("-")) {
            String flag = word.split("=", 2)[0];
            return "unknown flag '" + flag + "'" + Spelling.question(flag, flags);
        }
        return "unexpected argument '" + word + "'"
                + (flags.contains(Arguments.NAME) ? "; did you mean '" + Arguments.NAME + " " + word + "'?" : "");
    }
}
