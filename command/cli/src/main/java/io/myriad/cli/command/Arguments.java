package io.myriad.cli.command;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import picocli.CommandLine.ParseResult;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.files.ControlCharacters;
import io.myriad.importer.launch.ImportSource;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.kubeconfig.KubeconfigFile;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Durations;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

/** Reads the flags and arguments that several commands have. */
public final class Arguments {
    public static final String NAME = "--name";
    public static final String KUBECONFIG = "--kubeconfig";
    public static final String FROM = "--from";
    public static final String OUTPUT = "--output";
    public static final String ALL = "--all";
    public static final String SERVER = "--server";

    private Arguments() {}

    /** Returns the kubeconfig files in which contexts are looked up. */
    public static List<Path> kubeconfigs(ParseResult arguments, Session session) {
        return KubeconfigFile.sources(file(arguments, KUBECONFIG), session.environment());
    }

    public static ImportSource importSource(ParseResult arguments, Session session) throws IOException {
        return ImportSource.of(FROM, arguments.matchedOptionValue(FROM, ""), kubeconfigs(arguments, session));
    }

    /** Returns the running cluster of {@code --name}; empty if the option names another cluster instead. */
    public static Optional<Cluster> localUnless(String option, ParseResult arguments, Session session)
            throws IOException {
        refuseBoth(option, NAME, arguments);
        if (arguments.hasMatchedOption(option)) {
            return Optional.empty();
        }
        if (arguments.hasMatchedOption(KUBECONFIG)) {
            throw new UserError(KUBECONFIG + " needs " + option + " with the name of a context");
        }
        try {
            return Optional.of(session.clusters().loadRunning(clusterName(arguments, session)).cluster());
        } catch (UserError e) {
            throw new UserError(e.getMessage() + " (choose another one with " + NAME + " or " + option + ")", e);
        }
    }

    public static void refuseBoth(String option, String other, ParseResult arguments) {
        if (arguments.hasMatchedOption(option) && arguments.hasMatchedOption(other)) {
            throw new UserError(option + " and " + other + " cannot be combined");
        }
    }

    /** Returns the name of the target cluster, and says so if that is the default although kubectl uses another. */
    public static String clusterName(ParseResult arguments, Session session) {
        return givenName(arguments, session).orElseGet(() -> {
            String name = Setting.NAME.defaultValue();
            session.clusters().currentInsteadOf(name, kubeconfigs(arguments, session))
                    .ifPresent(other -> session.progress().line("This command acts on cluster \"" + name
                            + "\", but kubectl uses \"" + other + "\". For that one, add " + NAME + " " + other
                            + " or set " + Setting.NAME.variable() + "=" + other + "."));
            return name;
        });
    }

    /** Returns the name of the target cluster: from the flag, else the environment variable, else the default. */
    public static String clusterNameQuietly(ParseResult arguments, Session session) {
        return givenName(arguments, session).orElse(Setting.NAME.defaultValue());
    }

    private static Optional<String> givenName(ParseResult arguments, Session session) {
        String flag = arguments.matchedOptionValue(NAME, "");
        if (!flag.isEmpty()) {
            return Optional.of(Setting.NAME.check(flag, NAME));
        }
        String variable = session.environment().getOrDefault(Setting.NAME.variable(), "");
        return variable.isEmpty()
                ? Optional.empty()
                : Optional.of(Setting.NAME.check(variable, Setting.NAME.variable()));
    }

    /** Returns the value of {@code --server}, which may be inserted into kubeconfig files and JSON without escaping. */
    public static Optional<String> serverUrl(ParseResult arguments) {
        if (!arguments.hasMatchedOption(SERVER)) {
            return Optional.empty();
        }
        String url = arguments.matchedOptionValue(SERVER, "");
        try {
            URI parsed = new URI(url);
            if (List.of("https", "http").contains(String.valueOf(parsed.getScheme()))
                    && parsed.getRawAuthority() != null) {
                return Optional.of(url);
            }
        } catch (URISyntaxException e) {
            // Reported below, like an unsupported scheme.
        }
        throw new UserError(SERVER + ": '" + ControlCharacters.escape(url)
                + "' is not valid: must be a URL, such as https://apiserver:6443");
    }

    /** Returns the value of an option that names a file. */
    public static Optional<Path> file(ParseResult arguments, String option) {
        Path none = null;
        return Optional.ofNullable(arguments.matchedOptionValue(option, none));
    }

    /** Returns the absolute path of a file that a command will write, or fails before the command's work begins. */
    public static Path writableFile(String option, Path path) {
        Path file = path.toAbsolutePath();
        if (Files.isDirectory(file) || !Files.isWritable(file.resolveSibling("."))) {
            throw new UserError(option + ": " + file + " must be a file in a writable directory");
        }
        return file;
    }

    /** Returns the value of {@code --wait}: how long to wait for the cluster to become ready. */
    public static Duration waitLimit(ParseResult arguments) {
        return waitLimit(arguments, Setting.WAIT.defaultValue());
    }

    public static Duration waitLimit(ParseResult arguments, String defaultValue) {
        String wait = Setting.WAIT.check(arguments.matchedOptionValue(Setting.WAIT.flag(), defaultValue),
                Setting.WAIT.flag());
        return Durations.parse(wait).orElse(Duration.ZERO);
    }

    /** Returns the positional argument. */
    public static String argument(ParseResult arguments) {
        return arguments.matchedPositionalValue(0, "");
    }

    /** Whether a boolean flag is set. */
    public static boolean isSet(ParseResult arguments, String option) {
        return arguments.matchedOptionValue(option, false);
    }

    /** Returns the output format. */
    public static OutputFormat output(ParseResult arguments) {
        return arguments.matchedOptionValue(OUTPUT, OutputFormat.text);
    }

    /** The output formats. The constants' names are the values of {@code --output}. */
    public enum OutputFormat {
        text, json
    }

    /** Returns the value of {@code --kubernetes-version}, if it is given. */
    public static Optional<KubernetesVersion> kubernetesVersion(ParseResult arguments) {
        String flag = Setting.KUBERNETES_VERSION.flag();
        return Setting.version(arguments.matchedOptionValue(flag, ""), flag);
    }
}
