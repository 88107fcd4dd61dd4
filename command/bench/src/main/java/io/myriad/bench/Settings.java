package io.myriad.bench;

import java.net.URI;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The settings of one run. The command validates them and passes them as {@code NAME=VALUE} arguments. */
public final class Settings {
    /** The kubeconfig files of the server under test, one per line. */
    public static final String KUBECONFIG = "kubeconfig";
    /** The kubeconfig file of the server to compare with. */
    public static final String PEER = "peer";
    /** The path of kubectl, for the loads that run it. */
    public static final String KUBECTL = "kubectl";
    /** The loads of a comparison, separated by commas; empty for all. */
    public static final String LOADS = "loads";
    /** {@code true} to load a remote server without confirmation. */
    public static final String YES = "yes";
    /** {@code true} to keep the created objects. */
    public static final String KEEP = "keep";
    /** {@code true} for JSON instead of a table. */
    public static final String JSON = "json";
    /** {@code true} to end a rollout without the rolling update. */
    public static final String SKIP_UPDATE = "skip-update";
    /** What a rollout deploys. */
    public static final String SHAPE = "shape";
    /** The processes of the clusters on this machine, one per line: an API server's URL, a PID, and possibly a name. */
    public static final String PROCESSES = "processes";
    /** The directories of the running Myriad clusters of this machine, one per line. */
    public static final String CLUSTERS = "clusters";
    /** The file to which a run of a comparison writes its result, instead of printing a report. */
    public static final String RESULT = "result";
    /** The names of the built-in storms to run, one per line. */
    public static final String STORMS = "storms";
    /** The file that describes the clients of a further storm. */
    public static final String AGENT = "agent";
    /** {@code true} to kill the processes instead of upgrading them. */
    public static final String KILL = "kill";
    /** The shell command that upgrades the cluster. */
    public static final String COMMAND = "command";
    /** The file that describes the cells of a matrix. */
    public static final String MATRIX = "matrix";
    /** {@code true} if the compared servers have an audit policy. */
    public static final String AUDITED = "audited";

    /** The {@code MYRIAD_HOME} of the cluster to upgrade. */
    public static final String HOME = "home";
    /** The directory of the build to upgrade to. */
    public static final String BUILD = "build";
    /** The path of etcd, if an upgrade is compared. */
    public static final String ETCD = "etcd";
    /** The path of kube-apiserver, if an upgrade is compared. */
    public static final String KUBE_APISERVER = "kube-apiserver";

    private final Load load;
    private final Map<LoadOption, Long> sizes = new EnumMap<>(LoadOption.class);
    private final Map<String, String> others = new HashMap<>();

    private Settings(Load load) {
        this.load = load;
        load.defaults().forEach((option, preset) -> {
            if (!preset.equals(Load.OF_EACH)) {
                sizes.put(option, option.parse(preset));
            }
        });
    }

    /** Parses the arguments of this process: the load, followed by the settings. */
    public static Settings parse(List<String> arguments) {
        Settings settings = new Settings(Load.valueOf(arguments.getFirst()));
        for (String argument : arguments.subList(1, arguments.size())) {
            String[] parts = argument.split("=", 2);
            settings.others.put(parts[0], parts[1]);
        }
        for (LoadOption option : LoadOption.values()) {
            String value = settings.others.remove(option.key());
            if (value != null) {
                settings.sizes.put(option, option.parse(value));
            }
        }
        return settings;
    }

    /** Returns a copy for another load, with that load's defaults for options that are not set here. */
    public Settings of(Load other) {
        Settings settings = new Settings(other);
        settings.others.putAll(others);
        sizes.forEach(settings.sizes::replace);
        return settings;
    }

    /** Returns a copy with another value for an option. */
    public Settings with(LoadOption option, long value) {
        Settings settings = of(load);
        settings.sizes.put(option, value);
        return settings;
    }

    /** Returns a copy in which a switch is on or off. */
    public Settings with(String name, boolean value) {
        Settings settings = of(load);
        settings.others.put(name, Boolean.toString(value));
        return settings;
    }

    public Load load() {
        return load;
    }

    public long get(LoadOption option) {
        return sizes.getOrDefault(option, 0L);
    }

    public int count(LoadOption option) {
        return Math.toIntExact(get(option));
    }

    public Path file(String name) {
        return Path.of(others.getOrDefault(name, ""));
    }

    public List<Path> files(String name) {
        return others.getOrDefault(name, "").lines().map(Path::of).toList();
    }

    /** Returns the PIDs of the cluster with this API server; empty if they are unknown. */
    public List<Long> processes(URI server) {
        return List.copyOf(processNames(server).keySet());
    }

    /** Returns the names of the processes of the cluster with this API server, by PID. The default name is the PID. */
    public Map<Long, String> processNames(URI server) {
        Map<Long, String> names = new LinkedHashMap<>();
        others.getOrDefault(PROCESSES, "").lines().map(line -> line.split(" ", 3))
                .filter(words -> server.getAuthority().equals(URI.create(words[0]).getAuthority()))
                .forEach(words -> names.put(Long.valueOf(words[1]), words[words.length - 1]));
        return names;
    }

    /** Returns the value of a setting that is not a number. */
    public String text(String name, String preset) {
        return others.getOrDefault(name, preset);
    }

    public boolean has(String name) {
        return others.containsKey(name);
    }

    /** Returns the loads of a comparison. */
    public List<Load> loads() {
        return Stream.of(others.getOrDefault(LOADS, "").split(",")).filter(name -> !name.isEmpty()).map(Load::valueOf)
                .toList();
    }

    public boolean isSet(String name) {
        return others.getOrDefault(name, "").equals("true");
    }
}
