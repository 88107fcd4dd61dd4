package io.myriad.management;

import io.myriad.flags.Flags;

/**
 * What every service is told.
 *
 * @param managementPort the port of health and metrics without TLS on the loopback; 0 for none
 * @param logFormat what the lines of the log look like
 */
public record ServiceOptions(int managementPort, LogFormat logFormat) {
    /** As the flags say it. */
    public static ServiceOptions of(Flags flags) {
        return new ServiceOptions(flags.port("--management-port"),
                flags.choice("--logging-format", "text", "json").equals("json") ? LogFormat.JSON : LogFormat.TEXT);
    }
}
