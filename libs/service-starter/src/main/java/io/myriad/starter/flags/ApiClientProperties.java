package io.myriad.starter.flags;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.InitializingBean;

import static io.myriad.flags.FlagValues.requireBoth;
import static io.myriad.flags.FlagValues.requirePort;

/**
 * The connection to the API servers, and the secure port, of a service that is an API client. Each such service has a
 * subclass with its own prefix, which is why this is not a record.
 */
public abstract class ApiClientProperties implements InitializingBean {
    private @Nullable Path kubeconfig;
    private List<URI> servers = List.of();
    private String bindAddress = "";
    private int securePort;
    private @Nullable Path tlsCertFile;
    private @Nullable Path tlsPrivateKeyFile;
    private String tlsMinVersion = "";
    private List<String> tlsCipherSuites = List.of();
    private @Nullable Path clientCaFile;

    @Override
    public void afterPropertiesSet() {
        requirePort("--secure-port", securePort);
        requireBoth("--tls-cert-file", tlsCertFile, "--tls-private-key-file", tlsPrivateKeyFile);
    }

    public @Nullable Path getKubeconfig() { return kubeconfig; }

    public void setKubeconfig(@Nullable Path kubeconfig) { this.kubeconfig = kubeconfig; }

    public List<URI> getServers() { return servers; }

    public void setServers(List<URI> servers) { this.servers = servers; }

    public String getBindAddress() { return bindAddress; }

    public void setBindAddress(String bindAddress) { this.bindAddress = bindAddress; }

    public int getSecurePort() { return securePort; }

    public void setSecurePort(int securePort) { this.securePort = securePort; }

    public @Nullable Path getTlsCertFile() { return tlsCertFile; }

    public void setTlsCertFile(@Nullable Path tlsCertFile) { this.tlsCertFile = tlsCertFile; }

    public @Nullable Path getTlsPrivateKeyFile() { return tlsPrivateKeyFile; }

    public void setTlsPrivateKeyFile(@Nullable Path tlsPrivateKeyFile) { this.tlsPrivateKeyFile = tlsPrivateKeyFile; }

    public String getTlsMinVersion() { return tlsMinVersion; }

    public void setTlsMinVersion(String tlsMinVersion) { this.tlsMinVersion = tlsMinVersion; }

    public List<String> getTlsCipherSuites() { return tlsCipherSuites; }

    public void setTlsCipherSuites(List<String> tlsCipherSuites) { this.tlsCipherSuites = tlsCipherSuites; }

    public @Nullable Path getClientCaFile() { return clientCaFile; }

    public void setClientCaFile(@Nullable Path clientCaFile) { this.clientCaFile = clientCaFile; }
}
