package io.myriad.cli.scale;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.InstallationOptions;
import io.myriad.cli.installation.Scaler;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code scale cluster}. Repeating it completes a run that was interrupted. */
public final class ScaleClusterCommand {
    private static final Map<ServiceKind, Setting> SETTINGS = new EnumMap<>(Map.of(ServiceKind.STORE, Setting.STORES,
            ServiceKind.APISERVER, Setting.APISERVERS, ServiceKind.CONTROLLER, Setting.CONTROLLERS,
            ServiceKind.SCHEDULER, Setting.SCHEDULERS));

    private ScaleClusterCommand() {}

    public static CommandSpec spec() {
        CommandSpec spec = InstallationOptions.addTo(command(ScaleClusterCommand::run,
                "Change the number of store members, API servers, controllers or schedulers of a running cluster."));
        SETTINGS.values()
                .forEach(setting -> spec.addOption(text(setting.flag(), setting.placeholder(), setting.description())));
        return spec.addOption(InstallationOptions.waitOption());
    }

    private static void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Map<ServiceKind, Integer> counts = new EnumMap<>(ServiceKind.class);
        SETTINGS.forEach((kind, setting) -> {
            if (arguments.hasMatchedOption(setting.flag())) {
                counts.put(kind,
                        Integer.valueOf(
                                setting.check(arguments.matchedOptionValue(setting.flag(), ""), setting.flag())));
            }
        });
        if (counts.isEmpty()) {
            throw new UserError("name at least one of "
                    + SETTINGS.values().stream().map(Setting::flag).collect(Collectors.joining(", ")));
        }
        InstallationOptions.change(arguments, session, (installation, pki, limit) -> {
            // Servers that are about to be added or removed may be down. Each of the others is checked before it restarts.
            installation.requireUpgraded(installation.instances(ServiceKind.APISERVER).size() - 1, limit);
            Scaler scaler = installation.scaler(limit);
            scaler.check(counts);
            for (Map.Entry<ServiceKind, Integer> count : counts.entrySet()) {
                shrink(installation, pki, scaler, count, session.progress(), limit);
            }
            boolean outdated = scaler.resize(counts);
            Set<String> started = new HashSet<>();
            for (Map.Entry<ServiceKind, Integer> count : counts.entrySet()) {
                for (String name : names(scaler, count)) {
                    if (scaler.add(count.getKey(), name)) {
                        started.add(name);
                    }
                }
            }
            if (outdated) {
                Predicate<Installation.Instance> stale = instance -> !started.contains(instance.name())
                        && counts.keySet().stream().anyMatch(kind -> knows(instance.kind(), kind));
                // The API servers must know the new members before an old one stops.
                installation.restart(stale.and(instance -> instance.kind() != ServiceKind.STORE), limit);
                installation.restart(stale.and(instance -> instance.kind() == ServiceKind.STORE), limit);
            }
            session.progress().line("Scaled " + installation.description() + ".");
        });
    }

    private static List<String> names(Scaler scaler, Map.Entry<ServiceKind, Integer> count) {
        return IntStream.rangeClosed(1, count.getValue()).mapToObj(number -> scaler.name(count.getKey(), number))
                .toList();
    }

    /** Whether the flags of a service depend on the replicas of another. */
    private static boolean knows(ServiceKind service, ServiceKind scaled) {
        return switch (scaled) {
            case STORE -> service == ServiceKind.STORE || service == ServiceKind.APISERVER;
            case APISERVER -> service != ServiceKind.STORE;
            case CONTROLLER, SCHEDULER, HOLLOW_NODES -> false;
        };
    }

    private static void shrink(Installation installation, Pki pki, Scaler scaler, Map.Entry<ServiceKind, Integer> count,
            Progress progress, Duration limit) throws IOException, InterruptedException {
        List<String> kept = names(scaler, count);
        if (count.getKey() == ServiceKind.STORE) {
            new MemberRemoval(installation, pki, progress, limit).keepOnly(kept);
        }
        for (Installation.Instance replica : installation.instances(count.getKey()).reversed()) {
            if (!kept.contains(replica.name())) {
                progress.step("Stopping " + replica.name(), _ -> {
                    scaler.remove(replica);
                    return "";
                });
            }
        }
    }
}
