package io.myriad.cli.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Settings;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/** {@code bench compare}: compares API servers. {@link BenchCompareRollout} compares whole clusters. */
final class BenchCompareCommand implements Action {
    static final String CUSTOM_ROUNDS = "1";

    private final CommandRunner myriad;

    BenchCompareCommand(CommandRunner myriad) {
        this.myriad = myriad;
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        List<String> names = arguments.matchedPositionalValue(0, List.of());
        boolean custom = names.equals(List.of(Load.CUSTOM.key()));
        if (!custom && arguments.hasMatchedOption(LoadOption.OBJECTS.flag())) {
            throw new UserError(LoadOption.OBJECTS.flag() + " applies only to: myriad bench compare custom");
        }
        Optional<Path> matrix = Arguments.file(arguments, BenchCompareMatrix.MATRIX);
        if (matrix.isEmpty() && arguments.hasMatchedOption(LoadOption.WARMUP.flag())) {
            throw new UserError(LoadOption.WARMUP.flag() + " applies only with " + BenchCompareMatrix.MATRIX);
        }
        if (matrix.isPresent()) {
            new BenchCompareMatrix(new ComparedServers(myriad, arguments, session), arguments, session)
                    .run(matrix.get());
        } else if (names.equals(List.of(Load.ROLLOUT.key()))) {
            new BenchCompareRollout(myriad, arguments, session).run();
        } else if (custom) {
            compareApiServers(List.of(Load.CUSTOM), customSettings(arguments), arguments, session);
        } else {
            List<Load> loads = loads(names);
            rejectRolloutFlags(arguments, List.of());
            compareApiServers(loads, BenchCommand.settings(Load.COMPARE, arguments), arguments, session);
        }
    }

    private static Map<String, String> customSettings(ParseResult arguments) {
        rejectRolloutFlags(arguments, List.of(LoadOption.TIMEOUT.flag()));
        for (LoadOption option : Load.COMPARE.defaults().keySet()) {
            if (option != LoadOption.ROUNDS && arguments.hasMatchedOption(option.flag())) {
                throw new UserError(option.flag() + " does not apply to 'custom', whose size is set by --objects");
            }
        }
        Map<String, String> settings = BenchCommand.settings(Load.COMPARE, arguments);
        settings.putAll(BenchCommand.settings(Load.CUSTOM, arguments));
        settings.putIfAbsent(LoadOption.ROUNDS.key(), CUSTOM_ROUNDS);
        return settings;
    }

    private static void rejectRolloutFlags(ParseResult arguments, List<String> shared) {
        for (String flag : BenchCompareRollout.OWN_FLAGS) {
            if (arguments.hasMatchedOption(flag) && !shared.contains(flag)) {
                throw new UserError(flag + " applies only to: myriad bench compare rollout");
            }
        }
    }

    private void compareApiServers(List<Load> loads, Map<String, String> settings, ParseResult arguments,
            Session session) throws IOException, InterruptedException {
        settings.put(Settings.LOADS, loads.stream().map(Load::name).collect(Collectors.joining(",")));
        if (loads.contains(Load.KUBECTL)) {
            settings.put(Settings.KUBECTL, BenchCommand.program(arguments, BenchCommands.KUBECTL, session).toString());
        }
        new ComparedServers(myriad, arguments, session).run(settings, List.of());
    }

    /** Returns the named loads or, by default, all that need no additional program. */
    private static List<Load> loads(List<String> names) {
        List<Load> loads = names.isEmpty()
                ? Load.OF_API_SERVERS.stream().filter(load -> load != Load.KUBECTL).toList()
                : Load.OF_API_SERVERS.stream().filter(load -> names.contains(load.key())).toList();
        if (!names.isEmpty() && loads.size() < Set.copyOf(names).size()) {
            throw new UserError("loads that can be compared: "
                    + Load.OF_API_SERVERS.stream().map(Load::key).collect(Collectors.joining(", "))
                    + "; or custom or rollout alone");
        }
        return loads;
    }
}
