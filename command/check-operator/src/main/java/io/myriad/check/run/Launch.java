package io.myriad.check.run;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.check.input.OperatorPod;
import io.myriad.check.input.Variables;
import io.myriad.check.launch.CheckRequest;
import io.myriad.terminal.UserError;

/** The operator's command line and environment, which lead it to the throwaway cluster and to no other. */
record Launch(List<String> command, Path directory, Map<String, String> environment) {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");
    /** The variables through which clients find a cluster, its credentials, or a proxy. */
    private static final Pattern WITHHELD = Pattern
            .compile("KUBECONFIG|KUBERNETES_.*|MYRIAD_HOME|XDG_.*|(?i:(https?|all)_proxy)");
    /** A container also has variables such as KUBERNETES_NAMESPACE, which only configure the operator. */
    private static final Pattern WITHHELD_OF_CONTAINER = Pattern.compile(
            "KUBERNETES_(MASTER|SERVICE_HOST|SERVICE_PORT|PORT|AUTH|CERTS|KUBECONFIG).*|MYRIAD_HOME|XDG_.*|(?i:(https?|all)_proxy)");
    private static final String KUBECONFIG = "KUBECONFIG";

    /** Resolves the container's variables. Those of the caller and of the cluster take precedence. */
    static Variables variables(OperatorPod pod, CheckRequest.Program program, Map<String, String> own) {
        Map<String, String> overrides = inherited(program);
        overrides.putAll(own);
        Variables variables = new Variables(pod, overrides);
        variables.values().keySet().stream()
                .filter(name -> WITHHELD_OF_CONTAINER.matcher(name).matches() && !own.containsKey(name))
                .forEach(name -> variables.leaveOut(name, "it could lead to another cluster"));
        return variables;
    }

    private static Map<String, String> inherited(CheckRequest.Program program) {
        Map<String, String> environment = new HashMap<>();
        program.environment().stream().map(variable -> variable.split("=", 2))
                .forEach(parts -> environment.put(parts[0], parts[1]));
        environment.keySet().removeIf(WITHHELD.asMatchPredicate());
        return environment;
    }

    /**
     * @param defaults the {@link #variables} of the operator's container
     * @param arguments the expanded arguments of the container to append
     * @param own the variables that lead to the cluster
     */
    static Launch of(CheckRequest.Program program, Map<String, String> defaults, List<String> arguments,
            Map<String, String> own) {
        requireOwnKubeconfig(program.command(), "command", "$(" + KUBECONFIG + ")");
        requireOwnKubeconfig(arguments, "container", "", own.getOrDefault(KUBECONFIG, ""));
        Map<String, String> environment = new HashMap<>(defaults);
        environment.putAll(inherited(program));
        String direct = Stream.of("127.0.0.1,localhost", environment.getOrDefault("NO_PROXY", ""),
                environment.getOrDefault("no_proxy", "")).filter(hosts -> !hosts.isEmpty()).distinct()
                .collect(Collectors.joining(","));
        environment.putAll(Map.of("NO_PROXY", direct, "no_proxy", direct));
        environment.putAll(own);
        return new Launch(Stream.concat(program.command().stream().map(word -> VARIABLE.matcher(word)
                .replaceAll(found -> Matcher.quoteReplacement(own.getOrDefault(found.group(1), found.group())))),
                arguments.stream()).toList(),
                program.directory(), environment);
    }

    private static void requireOwnKubeconfig(List<String> command, String origin, String... accepted) {
        String expected = "$(" + KUBECONFIG + ")";
        for (int i = 0; i < command.size(); i++) {
            String[] flag = command.get(i).split("=", 2);
            String value = flag.length == 2 ? flag[1] : i + 1 < command.size() ? command.get(i + 1) : "";
            if (flag[0].matches("--?kube-?config|-Dkubeconfig|" + KUBECONFIG) && !List.of(accepted).contains(value)) {
                throw new UserError(
                        "the operator's " + origin
                                + " names a kubeconfig, which could lead it to a real cluster; remove "
                                + flag[0] + ", or pass '" + flag[0] + "=" + expected + "' in single quotes");
            }
        }
    }
}
