package io.myriad.certificates;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS settings shared by HTTP servers and clients. It uses BoringSSL if its native library loads, and the JDK's engine
 * otherwise.
 */
public final class HttpTls {
    private static final Logger log = LoggerFactory.getLogger(HttpTls.class);
    private static final SslProvider PROVIDER = provider();

    private HttpTls() {}

    private static SslProvider provider() {
        if (OpenSsl.isAvailable()) {
            return SslProvider.OPENSSL;
        }
        log.warn("Failed to load BoringSSL, using the JDK's TLS, which needs twice the CPU time. "
                + "In a container, /tmp must not be mounted noexec. {}", String.valueOf(OpenSsl.unavailabilityCause()));
        return SslProvider.JDK;
    }

    /** Whether BoringSSL's library was loaded. */
    public static boolean isNative() {
        return PROVIDER == SslProvider.OPENSSL;
    }

    /** Sets the TLS provider, the protocol versions, and ALPN for HTTP/2 with fallback to HTTP/1.1. */
    public static SslContextBuilder configure(SslContextBuilder builder) {
        return builder.sslProvider(PROVIDER).protocols("TLSv1.3", "TLSv1.2")
                .applicationProtocolConfig(new ApplicationProtocolConfig(ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2, ApplicationProtocolNames.HTTP_1_1));
    }
}
