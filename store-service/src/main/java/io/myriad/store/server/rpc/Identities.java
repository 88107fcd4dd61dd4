package io.myriad.store.server.rpc;

import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;

import io.myriad.certificates.CertificateSubject;
import io.myriad.store.operation.Caller;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.auth.Tokens;
import io.myriad.store.state.auth.AuthState;

/**
 * Identifies the caller of a request by its token, or by the common name of its client certificate if those are
 * verified. Only used while authentication is enabled. An invalid token fails the request; on a watch stream it fails
 * each new watcher but not the stream.
 */
public final class Identities implements ServerInterceptor {

    private static final Context.Key<Identity> IDENTITY = Context.key("identity");
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION = Metadata.Key.of("authorization",
            Metadata.ASCII_STRING_MARSHALLER);

    private final Supplier<AuthState> auth;
    private final Tokens tokens;
    private final boolean certificates;

    /**
     * The caller's identity, or the reason why its token is invalid.
     *
     * @param error the authentication error, or null
     */
    public record Identity(Caller caller, @Nullable StoreError error) {
        static final Identity ANONYMOUS = new Identity(Caller.ANONYMOUS, null);

        /**
         * Returns the caller at the current auth revision, for long-lived streams. Pinned tokens keep the revision at
         * which they were issued.
         */
        public Caller at(AuthState state, Tokens tokens) {
            return caller.name().isEmpty() || tokens.arePinned()
                    ? caller
                    : new Caller(caller.name(), state.revision());
        }
    }

    /** @param certificates whether client certificates are verified and can identify users */
    public Identities(Supplier<AuthState> auth, Tokens tokens, boolean certificates) {
        this.auth = auth;
        this.tokens = tokens;
        this.certificates = certificates;
    }

    /** The caller of the current gRPC call. To be used before the call continues on another thread. */
    public static Identity current() {
        Identity identity = IDENTITY.get();
        return identity == null ? Identity.ANONYMOUS : identity;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        AuthState state = auth.get();
        if (!state.enabled()) {
            return next.startCall(call, headers);
        }
        Identity identity = identify(state, call, headers);
        String service = call.getMethodDescriptor().getServiceName();
        if (identity.error != null && !"etcdserverpb.Watch".equals(service)) {
            boolean builtOnKeys = service != null && !service.startsWith("etcdserverpb.");
            call.close(builtOnKeys
                    ? Statuses.unknown(identity.error.text()).getStatus()
                    : Statuses.of(identity.error).getStatus(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return Contexts.interceptCall(Context.current().withValue(IDENTITY, identity), call, headers, next);
    }

    private Identity identify(AuthState state, ServerCall<?, ?> call, Metadata headers) {
        String token = headers.get(TOKEN);
        if (token == null) {
            token = headers.get(AUTHORIZATION);
        }
        if (token != null) {
            Caller caller = tokens.verify(token, state);
            return caller == null
                    ? new Identity(Caller.ANONYMOUS, StoreError.INVALID_AUTH_TOKEN)
                    : new Identity(caller, null);
        }
        String name = certificates ? commonName(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION)) : null;
        return name == null ? Identity.ANONYMOUS : new Identity(new Caller(name, state.revision()), null);
    }

    private static @Nullable String commonName(@Nullable SSLSession session) {
        if (session == null) {
            return null;
        }
        try {
            Certificate[] chain = session.getPeerCertificates();
            if (chain.length == 0 || !(chain[0] instanceof X509Certificate certificate)) {
                return null;
            }
            String name = CertificateSubject.of(certificate).commonName();
            return name.isEmpty() ? null : name;
        } catch (SSLPeerUnverifiedException | IllegalArgumentException e) {
            return null; // no client certificate, or one without a common name
        }
    }
}
