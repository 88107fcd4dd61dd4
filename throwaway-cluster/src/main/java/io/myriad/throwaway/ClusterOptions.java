package io.myriad.throwaway;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.ClusterSize;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.Setting;
import io.myriad.model.pool.NodePools;
import io.myriad.terminal.UserError;

/**
 * The cluster that a test asks for.
 *
 * @param controllers the values of {@code --controllers}; empty for none
 * @param userFlags the test's flags for the services
 */
public record ClusterOptions(KubernetesVersion version, NodePools pools, List<String> controllers,
        ExtraFlags userFlags) {
    private static final String APISERVER = ServiceKind.APISERVER.key();
    private static final String CONTROLLER = ServiceKind.CONTROLLER.key();
    private static final String DISABLED_PLUGINS = "disable-admission-plugins";
    private static final String TOKEN_FILE = "token-auth-file";

    public static ClusterOptions parse(QueryParameters in) throws IOException {

        NodePools pools = NodePools.of(ClusterSize.defaultPool(Integer.parseInt(in.text("nodes"))));
        List<SourceFile> files = SourceFile.read(in.all("nodePools"));
        if (files.size() > 1) {
            throw new UserError("nodePools names " + files.size() + " files; name one file of kind NodePools");
        }
        for (SourceFile file : files) {
            pools = NodePools.parse(file.name(), file.text(), pools.defaultPool());
        }
        List<String> controllers = in.all("controllers").isEmpty() && pools.nodes() > 0
                ? List.of("*")
                : in.all("controllers");
        if (controllers.isEmpty() && !in.all("controllerFlags").isEmpty()) {
            throw new UserError("controllerFlags have no effect without controllers; set controllers or nodes");
        }
        ExtraFlags flags = flags(in, "apiServerFlags", APISERVER)
                .overriddenBy(flags(in, "controllerFlags", CONTROLLER));
        return new ClusterOptions(
                pinned(in.text("kubernetesVersion")).or(flags::emulatedVersion).orElse(KubernetesVersion.LATEST), pools,
                controllers, flags);
    }

    /** A pattern without a minor version, such as {@code 1.*}, leaves the choice open. */
    private static Optional<KubernetesVersion> pinned(String text) {
        return text.matches("v?1(\\.[*x])?") ? Optional.empty() : Setting.version(text, "kubernetesVersion");
    }

    private static ExtraFlags flags(QueryParameters in, String option, String service) {
        ExtraFlags flags = ExtraFlags.NONE;
        for (String text : in.all(option)) {
            ExtraFlags.Flag flag = ExtraFlags.Flag.parse(text, option);
            if (Set.of(TOKEN_FILE, "controllers").contains(flag.name())) {
                throw new UserError(option + ": --" + flag.name() + " is set by the library; remove it");
            }
            boolean file = flag.namesInput() || flag.namesOutput();
            flags = flags.plus(service, file ? flag.with(Path.of(flag.value()).toAbsolutePath()) : flag);
        }
        return flags;
    }

    public boolean hasNodes() {
        return pools.nodes() > 0;
    }

    public ClusterSize size() {
        int forNodes = hasNodes() ? 1 : 0;
        return new ClusterSize(pools, 1, 1, controllers.isEmpty() ? 0 : 1, forNodes, forNodes, false);
    }

    /** Whether each namespace gets the ServiceAccount {@code default}. */
    public boolean createsServiceAccounts() {
        return controllers.stream().filter(name -> name.matches("-?serviceaccount(-controller)?")).findFirst()
                .map(name -> !name.startsWith("-")).orElseGet(() -> controllers.contains("*"));
    }

    /** Returns the flags in which the services differ from those of {@code create cluster}. */
    public ExtraFlags serviceFlags(Path tokenFile) {
        ExtraFlags.Flag noPort = new ExtraFlags.Flag("secure-port", "0");
        ExtraFlags flags = ExtraFlags.NONE.plus(ServiceKind.STORE.key(), new ExtraFlags.Flag("unsafe-no-fsync", "true"))
                .plus(APISERVER, new ExtraFlags.Flag(TOKEN_FILE, tokenFile.toString()))
                .plus(APISERVER, new ExtraFlags.Flag("simulated-metrics", Boolean.toString(hasNodes())))
                .plus(CONTROLLER, new ExtraFlags.Flag("controllers", String.join(",", controllers)))
                .plus(CONTROLLER, noPort).plus(ServiceKind.SCHEDULER.key(), noPort);
        if (controllers.isEmpty()) {
            flags = flags.plus(APISERVER, new ExtraFlags.Flag("bootstrap-objects", ""));
        }
        if (!createsServiceAccounts()) {
            // The plugin would reject every pod.
            flags = flags.plus(APISERVER, new ExtraFlags.Flag(DISABLED_PLUGINS, "ServiceAccount"));
        }
        return flags.overriddenBy(userFlags);
    }
}
