package io.myriad.cli.containers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.certificates.Credential;
import io.myriad.certificates.Pem;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.cli.installation.HostCluster;
import io.myriad.cli.installation.SecretFiles;
import io.myriad.cli.keys.ExistingAuthority;
import io.myriad.files.ControlCharacters;
import io.myriad.files.TextFile;
import io.myriad.local.cluster.BootstrapObjects;
import io.myriad.local.cluster.CaRotation;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceRange;
import io.myriad.local.cluster.Upgrade;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.positional;
import static io.myriad.cli.command.CommandSpecs.text;

/**
 * {@code certificates DIR}: generates the certificates for a cluster whose services are started externally. Existing
 * files in the directory or, in a pod, in the Secret are preserved.
 */
public final class CertificatesCommand implements Action {
    static final String SECRET = "--secret";
    private static final String HOST = "--host";
    private static final String ENDPOINT = "--endpoint";
    private static final String SERVICE_CIDR = "--service-cidr";
    private static final String VERSION_FILE = "kubernetes-version";
    private static final int PORT_MAX = 65_535;
    private static final Pattern ENDPOINT_SYNTAX = Pattern.compile("(.+):(\\d{1,5})");
    private static final Pattern DNS_NAME = Pattern.compile("[-a-z0-9.]*[a-z][a-z0-9]*");
    private static final Pattern CIDRS = Pattern.compile("[0-9a-fA-F.:/,]+");
    private static final Pattern HOST_SYNTAX = Pattern.compile("[-\\w.:*]+");

    public static CommandSpec spec() {
        return named(command(new CertificatesCommand(),
                "Generate certificates and kubeconfig files for services that run elsewhere, such as in containers."))
                .addPositional(positional("DIR", "the output directory"))
                .addOption(OptionSpec.builder(HOST).type(List.class).auxiliaryTypes(String.class).arity("1")
                        .paramLabel("HOST")
                        .description("a DNS name or IP address of the services; can be repeated")
                        .build())
                .addOption(text(ExistingAuthority.CERTIFICATE, "FILE",
                        "an existing CA to use as the cluster's, if it has none yet"))
                .addOption(text(ExistingAuthority.KEY, "FILE", "the private key of that CA"))
                .addOption(text(SECRET, "NAME", "store the files in this Secret; only in a pod"))
                .addOption(OptionSpec.builder(Arguments.SERVER).type(String.class).paramLabel("URL").required(true)
                        .description("URL of the API server for the kubeconfig files").build())
                .addOption(text(ENDPOINT, "HOST:PORT",
                        "API server endpoint for nodes that join with kubeadm (taken from --server)"))
                .addOption(text(SERVICE_CIDR, "CIDR", "the API server's --service-cluster-ip-range ("
                        + ServiceRange.DEFAULT.text() + ")"))
                .addOption(CommandSpecs.kubernetesVersion("the services' --emulated-version", "the latest"));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        String endpoint = arguments.matchedOptionValue(ENDPOINT, "");
        List<String> hosts = arguments.matchedOptionValue(HOST, List.of());
        hosts.forEach(CertificatesCommand::checkHost);
        List<String> apiServerHosts = new ArrayList<>(hosts);
        if (!endpoint.isEmpty()) {
            apiServerHosts.add(address(endpoint));
        }
        ServiceRange services = serviceRange(arguments.matchedOptionValue(SERVICE_CIDR,
                ServiceRange.DEFAULT.text()));
        services.apiServerAddress().filter(ip -> !services.equals(ServiceRange.DEFAULT)).ifPresent(apiServerHosts::add);
        Optional<Credential> authority = ExistingAuthority.read(arguments);
        String secretName = arguments.matchedOptionValue(SECRET, "");
        KubernetesVersion version = Arguments.kubernetesVersion(arguments).orElse(KubernetesVersion.LATEST);
        Path directory = Path.of(Arguments.argument(arguments)).toAbsolutePath().normalize();
        Pki.Request request = new Pki.Request(hosts, apiServerHosts,
                Arguments.serverUrl(arguments).orElseThrow(),
                "myriad-" + Arguments.clusterNameQuietly(arguments, session));
        try (HostCluster host = secretName.isEmpty()
                ? null
                : HostCluster.ofPod(session.environment(), SECRET)) {
            Optional<SecretFiles> secret = Optional.ofNullable(host)
                    .map(cluster -> new SecretFiles(cluster, secretName));
            Files.createDirectories(directory);
            if (secret.isPresent()) {
                secret.get().download(directory);
            } else {
                // The chart keeps the version in its release instead, so that a rollback restores it.
                recordVersion(directory, version);
            }
            Pki pki = new Pki(directory);
            if (authority.isPresent()) {
                adopt(pki, authority.get(), session);
            }
            pki.ensure(request, session.clock());
            BootstrapObjects.write(directory.resolve(BootstrapObjects.FILE), pki, version,
                    endpoint.isEmpty() ? request.serverUrl() : "https://" + endpoint, services, !endpoint.isEmpty(),
                    true);
            if (secret.isPresent()) {
                secret.get().upload(directory);
            }
        }
        session.terminal().err().println("Certificates and kubeconfig files are in "
                + (secretName.isEmpty() ? directory : "the Secret " + secretName));
    }

    /** Another CA is only reported, since a failure would also stop the renewal of certificates. */
    private static void adopt(Pki pki, Credential authority, Session session) throws IOException {
        Path current = pki.certificate(Pki.Authority.CLUSTER);
        if (Files.notExists(current) || (CaRotation.read(pki).isEmpty()
                && Pem.readCertificate(current).getPublicKey().equals(authority.certificate().getPublicKey()))) {
            pki.adopt(authority);
        } else {
            session.progress().line("Warning: the cluster keeps its CA, which is not the given one. To change it, run"
                    + " 'myriad rotate ca' with " + ExistingAuthority.CERTIFICATE + " and " + ExistingAuthority.KEY
                    + ".");
        }
    }

    /** Refuses a version to which the services of an existing directory cannot be upgraded, and records any other. */
    private static void recordVersion(Path directory, KubernetesVersion version) throws IOException {
        Path file = directory.resolve(VERSION_FILE);
        String cluster = "the cluster of " + directory;
        if (Files.exists(file)) {
            Upgrade.require(cluster, Setting.version(Files.readString(file).strip(), file.toString())
                    .orElse(Cluster.UNRECORDED_VERSION), version);
        } else if (Files.exists(directory.resolve(BootstrapObjects.FILE))) {
            Upgrade.require(cluster, Cluster.UNRECORDED_VERSION, version);
        }
        TextFile.replace(file, version + "\n");
    }

    /** Validates the range, which is inserted into JSON without escaping. */
    private static ServiceRange serviceRange(String text) {
        ServiceRange range = new ServiceRange(text);
        if (!CIDRS.matcher(text).matches() || range.apiServerAddress().isEmpty()) {
            throw new UserError(SERVICE_CIDR + ": '" + ControlCharacters.escape(text)
                    + "' is not valid: must be a CIDR, such as " + ServiceRange.DEFAULT.text());
        }
        return range;
    }

    private static void checkHost(String host) {
        if (!HOST_SYNTAX.matcher(host).matches()) {
            throw new UserError(HOST + ": '" + ControlCharacters.escape(host)
                    + "' is not valid: must be a DNS name or an IP address");
        }
    }

    /** Returns the host of an endpoint. */
    private static String address(String endpoint) {
        Matcher parts = ENDPOINT_SYNTAX.matcher(endpoint);
        if (!parts.matches() || !(Setting.LISTEN.accepts(parts.group(1)) || DNS_NAME.matcher(parts.group(1)).matches())
                || Integer.parseInt(parts.group(2)) > PORT_MAX) {
            throw new UserError(ENDPOINT + ": '" + endpoint
                    + "' is not valid: must be an IPv4 address or a DNS name, and a port, such as 192.0.2.10:6443");
        }
        return parts.group(1);
    }
}
