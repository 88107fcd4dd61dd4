package io.myriad.bench.local;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import io.myriad.bench.ServerUsage;
import io.myriad.bench.Waiting;
import io.myriad.certificates.Credential;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.Port;
import io.myriad.local.cluster.ServiceKind;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Compacts and defragments the store of a local cluster through etcd's JSON gateway, within one time limit. */
public final class StoreMaintenance {
    /** The key from which API servers learn how far back they can read the store's history. */
    private static final String COMPACTED_KEY = "compact_rev_key";

    private final LocalCluster local;
    private final List<Component> members;
    private final long deadlineNanos;

    public StoreMaintenance(LocalCluster local, Duration limit) {
        this.local = local;
        this.members = local.cluster().components(ServiceKind.STORE).toList();
        this.deadlineNanos = System.nanoTime() + limit.toNanos();
    }

    /** Returns a current revision that the API server has received, so that compacting it does not end its watch. */
    public static long cachedRevision(ApiClient client) {
        return Long.parseLong(
                client.list(ApiPath.of(Resources.NAMESPACES), Selection.METADATA, 1, "").resourceVersion());
    }

    /** Removes the versions that were replaced before a revision. That frees pages, but does not shrink the file. */
    public void compact(long revision) throws IOException {
        call(members.getFirst(), "kv/put",
                "{\"key\":\"" + base64(COMPACTED_KEY) + "\",\"value\":\"" + base64(Long.toString(revision)) + "\"}");
        call(members.getFirst(), "kv/compaction", "{\"revision\":\"" + revision + "\",\"physical\":true}");
    }

    /** Returns the free pages to the file system, and waits until the log files that became obsolete are deleted. */
    public void defragment() throws IOException, InterruptedException {
        for (Component member : members) {
            call(member, "maintenance/defragment", "{}");
        }
        if (!Waiting.until(remaining(), () -> members.stream().allMatch(this::hasDeletedItsOldLog))) {
            throw new IOException("timed out waiting for the store to delete its obsolete log files");
        }
    }

    private boolean hasDeletedItsOldLog(Component member) {
        try {
            return ServerUsage.sum(local.metrics(member), "myriad_log_unused_files") == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private Duration remaining() {
        return Duration.ofNanos(deadlineNanos - System.nanoTime());
    }

    private void call(Component member, String method, String body) throws IOException {
        Pki pki = local.cluster().directory().pki();
        CredentialChain user = CredentialChain
                .of(Credential.read(pki.certificate(Pki.Identity.STORE_CLIENT), pki.key(Pki.Identity.STORE_CLIENT)));
        Credentials credentials = new Credentials(() -> user,
                TrustedAuthorities.read(pki.certificate(Pki.Authority.STORE)), () -> null);
        ClientOptions options = ClientOptions
                .of(List.of(URI.create(local.cluster().url(member, Port.CLIENT))), credentials, "myriad-bench")
                .withConnections(1).withRetriesMax(0).withRequestTimeoutMillis(Math.max(1, remaining().toMillis()));
        try (ApiClient client = ApiClient.create(options, new CompositeMeterRegistry())) {
            client.send(ApiRequest.of("POST", "/v3/" + method).withBody(ApiRequest.JSON, body.getBytes(UTF_8))
                    .withAccept(ApiRequest.JSON));
        }
    }
}
