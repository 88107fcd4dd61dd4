package io.myriad.starter.flags;

import java.util.regex.Pattern;

import org.springframework.boot.context.properties.source.ConfigurationProperty;

/**
 * Recognizes the variables that a kubelet sets in a pod for each Service of its namespace. A Service named
 * {@code management-server}, for example, would otherwise set {@code management.server.port} to
 * {@code tcp://10.0.0.7:80}.
 */
public final class ServiceLinks {
    private static final Pattern ADDRESS = Pattern.compile("(tcp|udp|sctp)://.+:\\d+");

    private ServiceLinks() {}

    /** Whether a property has the name and value of such a variable. */
    public static boolean isLink(ConfigurationProperty property) {
        return property.getName().toString().endsWith("port")
                && ADDRESS.matcher(property.getValue().toString()).matches();
    }
}
