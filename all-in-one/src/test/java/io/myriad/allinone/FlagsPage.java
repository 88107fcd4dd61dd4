package io.myriad.allinone;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.flags.Flag;
import io.myriad.starter.flags.ServiceFlags;

/** Generates {@code docs/flags.md}, which describes each flag once, and only names those of etcd and kube-apiserver. */
final class FlagsPage {
    private static final String INTRODUCTION = """
            # Flags

            <!-- Generated from the services' flags.txt by FlagReferenceTest; see CONTRIBUTING.md. -->

            Names, types and meanings are upstream's, except under "Myriad". Each flag is also a property and an environment
            variable: see [Configuration](configuration.md). `create cluster` passes flags on with `--apiserver-flag` and its
            siblings. A flag that is not listed is rejected.

            The flags of [etcd](store.md#etcds-flags) and kube-apiserver are only named here. For their descriptions and defaults, run
            `./myriad export assets DIR`, and `DIR/etcd --help` or `DIR/kube-apiserver --help`.
            """;
    private static final String OVERVIEW = """

            | section | supported | only with the default or certain values | no effect |
            |---|---|---|---|
            """;

    private final StringBuilder page = new StringBuilder(INTRODUCTION);
    /** The service under which each flag is described. */
    private final Map<Flag, String> describedUnder = new HashMap<>();

    private FlagsPage() {}

    static String of(List<Services.Entry> services) {
        FlagsPage generator = new FlagsPage();
        services.forEach(service -> generator.addService(service.name(), service.flags().get()));
        return generator.page.toString();
    }

    private void addService(String service, ServiceFlags serviceFlags) {
        page.append("\n## %s\n\nProperties: `%s.*`.\n".formatted(service, serviceFlags.prefix()));
        List<Flag> flags = new ArrayList<>(serviceFlags.table().flags());
        if (service.equals("store") || service.equals("apiserver")) {
            page.append(OVERVIEW);
            take(flags, flag -> !flag.section().equals("Myriad"), Flag::section).forEach(this::addOverview);
        }
        take(flags, describedUnder::containsKey, describedUnder::get).forEach((other, shared) -> page
                .append("\nAs for the [%s](#%s): %s.\n".formatted(other, other, names(shared.stream()))));
        flags.forEach(flag -> describedUnder.put(flag, service));
        take(flags, _ -> true, Flag::section).forEach(this::addTable);
    }

    /** Removes the matching flags from a list, and returns them in groups. */
    private static Map<String, List<Flag>> take(List<Flag> flags, Predicate<Flag> matches,
            Function<Flag, String> group) {
        Map<String, List<Flag>> groups = flags.stream().filter(matches)
                .collect(Collectors.groupingBy(group, LinkedHashMap::new, Collectors.toList()));
        flags.removeIf(matches);
        return groups;
    }

    private void addOverview(String section, List<Flag> flags) {
        Predicate<Flag> supported = flag -> flag.isUsed() || !flag.target().equals(flag.name());
        Predicate<Flag> ignored = flag -> flag.taken().equals("any");
        page.append("| %s | %s | %s | %s |\n".formatted(section, names(flags.stream().filter(supported)),
                names(flags.stream().filter(supported.or(ignored).negate())), names(flags.stream().filter(ignored))));
    }

    private void addTable(String section, List<Flag> flags) {
        page.append("\n### %s\n\n| flag | type | default | description |\n|---|---|---|---|\n".formatted(section));
        for (Flag flag : flags) {
            page.append("| `--%s` | %s | %s | %s |\n".formatted(flag.name(), flag.type(),
                    flag.byDefault().isEmpty() ? "" : "`" + flag.byDefault() + "`",
                    flag.description().replace("|", "\\|").replace("<", "&lt;").replace("*", "\\*")));
        }
    }

    private static String names(Stream<Flag> flags) {
        return flags.map(flag -> "`--" + flag.name() + "`").collect(Collectors.joining(", "));
    }
}
