package io.myriad.check.run;

import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.RequestInterceptor;
import io.myriad.apiserver.storage.WatchCursor;
import io.myriad.check.model.Contact;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.SecretValues;
import io.myriad.throwaway.OpenWatches;
import io.myriad.throwaway.Outages;

/** Sees every request of the API server. Only the operator connects to its port; all other clients call in process. */
public final class Traffic implements RequestInterceptor {
    /** Writes to these resources continue in an idle cluster, or change no object. */
    private static final Set<String> INCIDENTAL = Set.of("leases", "events", "nodes", "tokenreviews",
            "subjectaccessreviews");

    final OpenWatches watches = new OpenWatches();
    final Outages outages = new Outages();
    public final SecretValues secrets = new SecretValues();
    /** The resources that any client has written to, with their groups. */
    final Set<String> writtenResources = ConcurrentHashMap.newKeySet();
    private volatile long clusterWriteNanos = System.nanoTime();
    private volatile @Nullable ObjectKey clusterWrite;
    private volatile @Nullable Recording recording;

    /** Passes the operator's requests to a recording, or to none. */
    void recordTo(@Nullable Recording next) {
        recording = next;
    }

    void contacted(String host) {
        Recording current = recording;
        if (current != null) {
            current.contacted(Contact.byHttp(current.log.step(), host));
        }
    }

    /** Returns the time since controllers, scheduler or nodes have written anything but heartbeats and Events. */
    Duration clusterQuiet() {
        return Duration.ofNanos(System.nanoTime() - clusterWriteNanos);
    }

    /** Returns the object of the last write that {@link #clusterQuiet} counts. */
    String lastClusterWrite() {
        return Objects.toString(clusterWrite, "");
    }

    @Override
    public boolean accepts(Channel connection) {
        return outages.accepts(connection);
    }

    @Override
    public void authenticated(HttpCall call, RequestInfo info, User user) {
        Recording current = recording;
        if (current != null && !call.isInProcess()) {
            current.received(call, info, user.name());
        }
    }

    @Override
    public void authorized(HttpCall call, RequestInfo info) {
        if (info.isResource() && !call.method().equals("GET")) {
            ObjectKey key = Recording.keyOf(info);
            writtenResources.add(key.groupResource());
            // The namespace controller repeats its deletecollection for as long as a finalizer stays.
            if (call.isInProcess() && !INCIDENTAL.contains(info.resource())
                    && !info.verb().equals("deletecollection")) {
                clusterWriteNanos = System.nanoTime();
                clusterWrite = key;
            }
        }
        Recording current = recording;
        if (current != null && !call.isInProcess()) {
            current.authorized(call);
        }
    }

    @Override
    public boolean allowsWrite(Authorizer.Attributes permission, boolean granted) {
        Recording current = recording;
        if (current != null) {
            current.required(permission, granted);
        }
        return granted;
    }

    /** Kubernetes leaves this plugin off by default, so it only reports what it would reject. */
    @Override
    public boolean allowsOwnerReference(Authorizer.Attributes permission, boolean granted) {
        Recording current = recording;
        if (current != null) {
            current.requiredForOwner(permission, granted);
        }
        return true;
    }

    @Override
    public WatchCursor watching(HttpCall call, RequestInfo info, WatchCursor cursor, Runnable onReady) {
        Recording current = recording;
        if (current == null || call.isInProcess()) {
            return cursor;
        }
        String version = call.query().text("resourceVersion");
        boolean resumes = version.matches("[1-9]\\d{0,17}")
                && !call.query().text("sendInitialEvents").equalsIgnoreCase("true");
        if (resumes && watches.isCompacted(info, Long.parseLong(version))) {
            call.failure("then an error event: 410, too old resource version " + version);
            return watches.refuse(info, cursor);
        }
        return current.transfers.count(call, info, watches.add(info, cursor, onReady));
    }
}
