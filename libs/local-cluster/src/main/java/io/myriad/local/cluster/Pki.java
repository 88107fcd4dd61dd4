package io.myriad.local.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.CertificateSubject;
import io.myriad.certificates.Credential;
import io.myriad.certificates.KeyPairs;
import io.myriad.certificates.Pem;
import io.myriad.files.TextFile;
import io.myriad.terminal.UserError;

/**
 * A cluster's PKI, in kubeadm's layout: three certificate authorities (cluster, store, front proxy), a certificate for
 * each server and client, the key pair for service account tokens, and a kubeconfig file for each API client.
 *
 * @param directory the directory of the files
 */
public record Pki(Path directory) {
    private static final String API_SERVICE_ADDRESS = ServiceRange.DEFAULT.apiServerAddress().orElseThrow();
    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");
    private static final List<String> API_SERVICE_NAMES = List.of("kubernetes", "kubernetes.default",
            "kubernetes.default.svc",
            "kubernetes.default.svc.cluster.local", API_SERVICE_ADDRESS);
    /**
     * A certificate is renewed when less than this validity remains, so that it does not expire in a running cluster.
     */
    private static final Duration RENEWAL = Duration.ofDays(90);
    private static final Duration EXPIRY_WARNING = Duration.ofDays(30);
    private static final Pattern ADMIN_GROUP = Pattern.compile("myriad:admins:\\p{XDigit}+");

    /** The certificate authorities. */
    public enum Authority {
        /** Signs the certificates of API servers and their clients. */
        CLUSTER("ca", "myriad-ca"),
        /** Signs the certificates of store members and their clients. */
        STORE("etcd/ca", "myriad-store-ca"),
        /** Signs the client certificates of authenticating proxies. */
        FRONT_PROXY("front-proxy-ca", "myriad-front-proxy-ca");

        final String file;
        final String commonName;

        Authority(String file, String commonName) {
            this.file = file;
            this.commonName = commonName;
        }
    }

    /** The identities that get a certificate. API clients have the user names that the bootstrap roles are bound to. */
    public enum Identity {
        /** The store's serving certificate. */
        STORE_SERVER("etcd/server", Authority.STORE, Usage.PEER, "myriad-store"),
        /** The store's peer certificate. */
        STORE_PEER("etcd/peer", Authority.STORE, Usage.PEER, "myriad-store-peer"),
        /** The API server as a client of the store. */
        STORE_CLIENT("apiserver-etcd-client", Authority.STORE, Usage.CLIENT, "kube-apiserver-etcd-client"),
        /** The API server's serving certificate. */
        APISERVER("apiserver", Authority.CLUSTER, Usage.API_SERVER, "kube-apiserver"),
        /** The serving certificate of the controllers, the scheduler and the simulated nodes. */
        COMPONENT("component", Authority.CLUSTER, Usage.SERVER, "myriad-component"),
        /** The API server as a client of kubelets; its user has the role {@code system:kubelet-api-admin}. */
        KUBELET_CLIENT("apiserver-kubelet-client", Authority.CLUSTER, Usage.CLIENT, "kube-apiserver-kubelet-client"),
        /** The API server as a client of extension API servers. */
        FRONT_PROXY_CLIENT("front-proxy-client", Authority.FRONT_PROXY, Usage.CLIENT, "front-proxy-client"),
        /** The user who created the cluster, in the group of {@link Pki#adminGroup}. */
        ADMIN("admin", Authority.CLUSTER, Usage.API_CLIENT, "kubernetes-admin"),
        /** The emergency administrator, whom RBAC cannot restrict. */
        SUPER_ADMIN("super-admin", Authority.CLUSTER, Usage.API_CLIENT, "kubernetes-super-admin", "system:masters"),
        /** The controllers as an API client. */
        CONTROLLER("controller-manager", Authority.CLUSTER, Usage.API_CLIENT, "system:kube-controller-manager"),
        /** The scheduler as an API client. */
        SCHEDULER("scheduler", Authority.CLUSTER, Usage.API_CLIENT, "system:kube-scheduler"),
        /** Prometheus, whose group may read metrics. */
        MONITORING("monitoring", Authority.CLUSTER, Usage.API_CLIENT, "myriad:monitoring", "system:monitoring"),
        /** The dashboard, which may read workloads and the Actuators. */
        DASHBOARD("dashboard", Authority.CLUSTER, Usage.API_CLIENT, "myriad:dashboard", "system:monitoring"),
        /** The dashboard with actions, which may also patch Nodes. */
        DASHBOARD_ACTIONS("dashboard-actions", Authority.CLUSTER, Usage.API_CLIENT, "myriad:dashboard-actions",
                "system:monitoring"),
        /** The process that simulates all nodes; see {@code docs/design/identities.md}. */
        HOLLOW_NODES("hollow-nodes", Authority.CLUSTER, Usage.API_CLIENT, "myriad:hollow-nodes", "myriad:hollow-nodes");

        private final String file;
        private final Authority authority;
        private final Usage usage;
        private final String commonName;
        private final List<String> groups;

        Identity(String file, Authority authority, Usage usage, String commonName, String... groups) {
            this.file = file;
            this.authority = authority;
            this.usage = usage;
            this.commonName = commonName;
            this.groups = List.of(groups);
        }

        /** Returns the common name in its certificate. */
        public String commonName() {
            return commonName;
        }
    }

    private enum Usage {
        PEER, CLIENT, SERVER, API_SERVER, API_CLIENT
    }

    /**
     * The hosts and names for which certificates and kubeconfig files are generated.
     *
     * @param storeHosts the host names and IPs of the stores, in addition to the loopback ones
     * @param apiServerHosts the host names and IPs of the API servers, in addition to those of the loopback interface
     *         and of the {@code kubernetes} Service
     * @param serverUrl the API server URL in the kubeconfig files
     * @param contextName the context name in the kubeconfig files
     */
    public record Request(List<String> storeHosts, List<String> apiServerHosts, String serverUrl, String contextName) {}

    /** Returns the path of a CA's certificate. During a rotation the file has two, that of {@link #key} first. */
    public Path certificate(Authority authority) {
        return directory.resolve(authority.file + ".crt");
    }

    /** Returns the path of a CA's private key. */
    Path key(Authority authority) {
        return directory.resolve(authority.file + ".key");
    }

    /** Returns the path of the cluster CA's certificate alone, as the signers of certificate requests require it. */
    public Path signingCertificate() {
        return directory.resolve("signing-ca.crt");
    }

    /** Returns the path of the API servers' {@link EncryptionKeys}. */
    public Path encryptionConfiguration() {
        return directory.resolve("encryption.yaml");
    }

    /** Returns the path of the file with the name of the administrator's group. */
    public Path adminGroupFile() {
        return directory.resolve("admin-group");
    }

    /** Returns the group that is bound to {@code cluster-admin}. */
    public String adminGroup() throws IOException {
        String group = TextFile.readAscii(adminGroupFile()).strip();
        if (!ADMIN_GROUP.matcher(group).matches()) {
            throw new IOException(adminGroupFile() + " is damaged; delete it to get a new administrator");
        }
        return group;
    }

    /** Chooses a new group for the administrator. The next {@link #ensure} issues a key and a certificate for it. */
    public void replaceAdminGroup() throws IOException {
        Pem.writePublic(adminGroupFile(),
                "myriad:admins:" + HexFormat.of().toHexDigits(new SecureRandom().nextLong()) + "\n");
    }

    /** Makes an existing CA the cluster's, or replaces the certificate of that CA. Call {@link #ensure} afterwards. */
    public void adopt(Credential authority) throws IOException {
        createDirectories();
        authority.write(certificate(Authority.CLUSTER), key(Authority.CLUSTER));
    }

    /** Returns the hash of a CA's public key in the format of {@code kubeadm join}: {@code sha256:...}. */
    public String publicKeyHash(Authority authority) throws IOException {
        try {
            byte[] key = Pem.readCertificate(certificate(authority)).getPublicKey().getEncoded();
            return "sha256:" + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // Every JDK supports SHA-256.
        }
    }

    /** Returns the path of an identity's certificate. */
    public Path certificate(Identity identity) {
        return directory.resolve(identity.file + ".crt");
    }

    /** Returns the path of an identity's private key. */
    public Path key(Identity identity) {
        return directory.resolve(identity.file + ".key");
    }

    /** Reads an identity's certificate and key. */
    public Credential credential(Identity identity) throws IOException {
        return Credential.read(certificate(identity), key(identity));
    }

    /** Returns the path of an API client's kubeconfig file. */
    public Path kubeconfig(Identity identity) {
        return directory.resolve(identity.file + ".conf");
    }

    /** Returns the path of the private key that signs service account tokens. */
    public Path serviceAccountKey() {
        return directory.resolve("sa.key");
    }

    /** Returns the path of the public key that verifies service account tokens. */
    public Path serviceAccountPublicKey() {
        return directory.resolve("sa.pub");
    }

    /**
     * Generates missing files, and renews certificates that expire within three months, are not yet valid, or lack a
     * host. Existing private keys are kept, except those that were certified by a CA that has since been replaced.
     *
     * @throws UserError if a CA is not valid at this time, which usually means that the clock is wrong
     */
    public void ensure(Request request, InstantSource clock) throws IOException {
        ensureServices(request, clock);
        ensureUser(request, clock);
    }

    /**
     * Deletes the kubeconfig files, which contain the server URL and context name, so that {@link #ensure} regenerates
     * them.
     */
    void deleteKubeconfigs() throws IOException {
        for (Identity identity : Identity.values()) {
            Files.deleteIfExists(kubeconfig(identity));
        }
    }

    /** Returns the files from which all others can be issued: the CAs and the service account keys. */
    public List<Path> keyFiles() {
        List<Path> files = new ArrayList<>(List.of(serviceAccountKey(), serviceAccountPublicKey()));
        for (Authority authority : Authority.values()) {
            files.addAll(List.of(key(authority), certificate(authority)));
        }
        return files;
    }

    /** Checks that the {@link #keyFiles} can be parsed. */
    public void checkKeys() throws IOException {
        for (Authority authority : Authority.values()) {
            Credential.read(certificate(authority), key(authority));
        }
        Pem.readPrivateKey(serviceAccountKey());
        TextFile.readAscii(serviceAccountPublicKey());
    }

    /** Whether another PKI has the same {@link #keyFiles}. */
    public boolean hasKeysOf(Pki other) throws IOException {
        for (Path file : keyFiles()) {
            if (Files.mismatch(file, other.directory.resolve(directory.relativize(file))) >= 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Copies the {@link #keyFiles} and the administrator's group to another PKI, whose next {@link #ensure} issues its
     * certificates again.
     *
     * @return the files written
     */
    public List<Path> copyKeysTo(Pki target) throws IOException {
        target.createDirectories();
        List<Path> written = new ArrayList<>();
        for (Path file : Stream.concat(keyFiles().stream(), Stream.of(adminGroupFile()).filter(Files::exists))
                .toList()) {
            written.add(target.directory.resolve(directory.relativize(file)));
            Pem.writeSecret(written.getLast(), TextFile.readAscii(file));
        }
        return written;
    }

    /** Creates the directory, which only its owner can read. */
    public void createDirectories() throws IOException {
        Files.createDirectories(directory.resolve("etcd"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Performs the part of {@link #ensure} that the services need. */
    public void ensureServices(Request request, InstantSource clock) throws IOException {
        createDirectories();
        Optional<CaRotation> rotation = CaRotation.read(this);
        if (rotation.isPresent()) {
            rotation.get().writeKeys(this);
        }
        for (Authority authority : Authority.values()) {
            CertificateAuthority current = ensure(authority, clock);
            for (Identity identity : Identity.values()) {
                if (identity.authority == authority && identity != Identity.ADMIN) {
                    boolean held = identity.usage != Usage.API_CLIENT
                            && rotation.filter(CaRotation::holdsServers).isPresent();
                    ensure(identity, held ? rotation.orElseThrow().previous(authority, clock) : current, request,
                            clock);
                }
            }
        }
        CaRotation.writeIfChanged(signingCertificate(),
                Pem.encode(Pem.readCertificate(certificate(Authority.CLUSTER))));
        if (Files.notExists(adminGroupFile())) {
            replaceAdminGroup();
        }
        if (Files.notExists(encryptionConfiguration())) {
            EncryptionKeys.NONE.write(encryptionConfiguration());
        }
        if (!Files.exists(serviceAccountPublicKey())) {
            KeyPair keys = KeyPairs.readOrGenerate(serviceAccountKey());
            Pem.writeSecret(serviceAccountKey(), Pem.encode(keys.getPrivate()));
            Pem.writePublic(serviceAccountPublicKey(), Pem.encode(keys.getPublic()));
        }
    }

    /**
     * Performs the part of {@link #ensure} for the user who created the cluster. Generating a key takes up to two
     * seconds, which the services need not wait for. Call it after {@link #ensureServices}, and from one thread at a
     * time.
     */
    public void ensureUser(Request request, InstantSource clock) throws IOException {
        ensure(Identity.ADMIN, ensure(Identity.ADMIN.authority, clock), request, clock);
    }

    private void ensure(Identity identity, CertificateAuthority signer, Request request, InstantSource clock)
            throws IOException {
        Kubeconfigs kubeconfigs = new Kubeconfigs(request.contextName(), request.serverUrl(),
                TextFile.readAscii(certificate(Authority.CLUSTER)));
        List<String> groups = identity == Identity.ADMIN ? List.of(adminGroup()) : identity.groups;
        boolean keepsKey = Files.exists(key(identity))
                && (Files.notExists(certificate(identity)) || isIssuedBy(signer, identity, groups));
        if (keepsKey && isCurrent(identity, kubeconfigs, request, clock.instant())) {
            return;
        }
        KeyPair keys = keepsKey
                ? KeyPairs.readOrGenerate(key(identity))
                : identity == Identity.ADMIN ? KeyPairs.generateRsa() : KeyPairs.generate();
        Credential credential = issue(signer.certifying(keys), identity, groups, request);
        credential.write(certificate(identity), key(identity));
        if (identity.usage == Usage.API_CLIENT) {
            Pem.writeSecret(kubeconfig(identity), kubeconfigs.of(credential));
        }
    }

    /**
     * Reads an existing CA.
     *
     * @throws UserError if it is not valid at this time
     */
    public CertificateAuthority authority(Authority authority, InstantSource clock) throws IOException {
        Optional<String> problem = invalid(certificate(authority), clock.instant());
        if (problem.isPresent()) {
            throw new UserError(problem.get() + ", and this machine's clock shows "
                    + clock.instant().truncatedTo(ChronoUnit.SECONDS) + ". Correct the clock. If it is right, "
                    + "delete that file; 'myriad start' and 'myriad certificates' then issue a new one for the same key");
        }
        return CertificateAuthority.of(Credential.read(certificate(authority), key(authority)), clock);
    }

    private CertificateAuthority ensure(Authority authority, InstantSource clock) throws IOException {
        Path certificate = certificate(authority);
        Path key = key(authority);
        if (Files.exists(certificate)) {
            return authority(authority, clock);
        }
        CertificateAuthority created = CertificateAuthority.create(KeyPairs.readOrGenerate(key), authority.commonName,
                clock);
        created.credential().write(certificate, key);
        return created;
    }

    /** Whether an identity's certificate has this issuer and these groups. If not, its key may have leaked. */
    private boolean isIssuedBy(CertificateAuthority signer, Identity identity, List<String> groups) throws IOException {
        X509Certificate certificate = Pem.readCertificate(certificate(identity));
        return CertificateAuthority.isSignedBy(certificate, signer.credential().certificate())
                && CertificateSubject.of(certificate).organizations().containsAll(groups);
    }

    private boolean isCurrent(Identity identity, Kubeconfigs kubeconfigs, Request request, Instant now)
            throws IOException {
        if (Files.notExists(certificate(identity))) {
            return false;
        }
        X509Certificate certificate = Pem.readCertificate(certificate(identity));
        if (identity.usage == Usage.API_CLIENT && (Files.notExists(kubeconfig(identity))
                || kubeconfigs.isOutdated(Files.readString(kubeconfig(identity)), certificate))) {
            return false;
        }
        return isValid(certificate, now) && isValid(certificate, now.plus(RENEWAL))
                && CertificateAuthority.names(certificate, hosts(identity, request));
    }

    private static boolean isValid(X509Certificate certificate, Instant time) {
        return !time.isBefore(certificate.getNotBefore().toInstant())
                && !time.isAfter(certificate.getNotAfter().toInstant());
    }

    /** Returns a message about an expired or not yet valid certificate; empty if all are valid. */
    public Optional<String> invalid(Instant now) throws IOException {
        for (Path file : certificates()) {
            Optional<String> problem = invalid(file, now);
            if (problem.isPresent()) {
                return problem;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> invalid(Path file, Instant now) throws IOException {
        X509Certificate certificate = Pem.readCertificate(file);
        if (isValid(certificate, now)) {
            return Optional.empty();
        }
        return Optional.of("the certificate " + file + (now.isBefore(certificate.getNotBefore().toInstant())
                ? " is not valid before " + certificate.getNotBefore().toInstant()
                : " expired at " + certificate.getNotAfter().toInstant()));
    }

    /** Returns a message about a certificate that expires within 30 days; empty if none does. */
    public Optional<String> expiring(Instant now) throws IOException {
        for (Path file : certificates()) {
            X509Certificate certificate = Pem.readCertificate(file);
            if (isValid(certificate, now) && !isValid(certificate, now.plus(EXPIRY_WARNING))) {
                return Optional.of("the certificate " + file + " expires at " + certificate.getNotAfter().toInstant()
                        + (certificate.getBasicConstraints() < 0
                                ? ""
                                : ", and is renewed only if you delete that file"));
            }
        }
        return Optional.empty();
    }

    private List<Path> certificates() {
        return Stream.concat(Stream.of(Authority.values()).map(this::certificate),
                Stream.of(Identity.values()).map(this::certificate)).filter(Files::exists).toList();
    }

    private static Credential issue(CertificateAuthority authority, Identity identity, List<String> groups,
            Request request) {
        return switch (identity.usage) {
            case PEER -> authority.issuePeer(identity.commonName, hosts(identity, request));
            case API_SERVER, SERVER -> authority.issueServer(identity.commonName, hosts(identity, request));
            case CLIENT, API_CLIENT -> authority.issueClient(identity.commonName, groups);
        };
    }

    /** Returns the subject alternative names of a server; none for a client. */
    private static List<String> hosts(Identity identity, Request request) {
        return switch (identity.usage) {
            case PEER -> join(LOOPBACK, request.storeHosts());
            case API_SERVER -> join(join(LOOPBACK, API_SERVICE_NAMES), request.apiServerHosts());
            case SERVER -> join(LOOPBACK, request.apiServerHosts());
            case CLIENT, API_CLIENT -> List.of();
        };
    }

    private static List<String> join(List<String> first, List<String> second) {
        List<String> all = new ArrayList<>(first);
        second.stream().filter(host -> !all.contains(host)).forEach(all::add);
        return all;
    }
}
