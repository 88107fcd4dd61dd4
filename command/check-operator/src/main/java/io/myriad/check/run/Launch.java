package io.myriad.check.run;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.check.launch.CheckRequest;
import io.myriad.terminal.UserError;

/** The operator's command line and environment, which lead it to the throwaway cluster and to no other. */
record Launch(List<String> command, Path directory, Map<String, String> environment) {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");
    /** The variables through which clients find a cluster, its credentials, or a proxy. */
    private static final Pattern WITHHELD = Pattern
            .compile("KUBECONFIG|KUBERNETES_.*|MYRIAD_HOME|XDG_.*|(?i:(https?|all)_proxy)");
    private static final String KUBECONFIG = "KUBECONFIG";

    /**
     * @param defaults the variables of the operator's container
     * @param own the variables that lead to the cluster
     */
    static Launch of(CheckRequest.Program program, Map<String, String> defaults, Map<String, String> own) {
        requireOwnKubeconfig(program.command());
        Map<String, String> environment = new HashMap<>(defaults);
        program.environment().stream().map(variable -> variable.split("=", 2))
                .forEach(parts -> environment.put(parts[0], parts[1]));
        environment.keySet().removeIf(WITHHELD.asMatchPredicate());
        String direct = Stream.of("127.0.0.1,localhost", environment.getOrDefault("NO_PROXY", ""),
                environment.getOrDefault("no_proxy", "")).filter(hosts -> !hosts.isEmpty()).distinct()
                .collect(Collectors.joining(","));
        environment.putAll(Map.of("NO_PROXY", direct, "no_proxy", direct));
        environment.putAll(own);
        return new Launch(program.command().stream().map(word -> VARIABLE.matcher(word)
                .replaceAll(found -> Matcher.quoteReplacement(own.getOrDefault(found.group(1), found.group()))))
                .toList(),
                program.directory(), environment);
    }

    private static void requireOwnKubeconfig(List<String> command) {
        String expected = "$(" + KUBECONFIG + ")";
        for (int i = 0; i < command.size(); i++) {
            String[] flag = command.get(i).split("=", 2);
            String value = flag.length == 2 ? flag[1] : i + 1 < command.size() ? command.get(i + 1) : "";
            if (flag[0].matches("--?kube-?config|-Dkubeconfig|" + KUBECONFIG) && !value.equals(expected)) {
                throw new UserError(
                        "the operator's command names a kubeconfig, which could lead it to a real cluster; remove "
                                + flag[0] + ", or pass '" + flag[0] + "=" + expected + "' in single quotes");
            }
        }
    }
}
