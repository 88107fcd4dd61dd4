package io.myriad.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.myriad.flags.FlagTable;
import io.myriad.flags.FlagValues;
import io.myriad.flags.Flags;
import io.myriad.starter.flags.ServiceFlags;
import io.myriad.store.server.member.StoreMember;

/** The flags in {@code flags.txt}, which set the properties below {@code myriad.store}. */
public final class StoreFlags extends ServiceFlags {
    static final FlagTable TABLE = FlagTable.of(StoreFlags.class, "store-service",
            "Stores keys and values with etcd's API. Each flag can be given as a variable ETCD_NAME_IN_CAPITALS too.");

    public StoreFlags() {
        super("store", TABLE);
    }

    @Override
    public String version() {
        return "etcd Version: " + StoreMember.ETCD_VERSION;
    }

    @Override
    protected List<String> variables(Map<String, String> environment) {
        return TABLE.variables("ETCD_", environment);
    }

    @Override
    protected Optional<List<String>> configFile(Flags flags) {
        return flags.given().getOrDefault("config-file", List.of()).stream().filter(file -> !file.isEmpty()).findFirst()
                .map(file -> List.of(ConfigFile.flags(Path.of(file))));
    }

    @Override
    public List<String> loggers() {
        return List.of(StoreFlags.class.getPackageName());
    }

    @Override
    protected Map<String, Object> bootProperties(String flag, Object value) {
        if (!flag.equals("log-level")) {
            return super.bootProperties(flag, value);
        }
        String level = FlagValues.oneOf("--log-level", value.toString(), "debug", "info", "warn", "error", "panic",
                "fatal");
        // Logback has no level above error.
        return logLevel(level.equals("panic") || level.equals("fatal") ? "error" : level);
    }
}
