package io.myriad.apiserver.http.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.apiserver.http.call.CallHandler;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.TlsRules;
import io.myriad.testing.TlsProbe;

import static org.assertj.core.api.Assertions.assertThat;

/** Which certificate a client is shown that asks for a name, in each version of TLS. */
@Timeout(60)
class SniKeyManagerTest {
    private final CertificateAuthority authority = CertificateAuthority.create("ca", InstantSource.system());

    private CredentialChain certificate(String subject, String... names) {
        return CredentialChain.of(authority.issueServer(subject, List.of(names)));
    }

    /** A client that has not been there before: one that resumes a session asks for the name that it asked for first. */
    private static SSLContext newClient() throws GeneralSecurityException {
        SSLContext client = SSLContext.getInstance("TLS");
        client.init(null, new TrustManager[]{InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0]}, null);
        return client;
    }

    private static String shown(HttpListener listener, String protocol, String name) throws Exception {
        try (SSLSocket socket = (SSLSocket) newClient().getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), listener.port())) {
            socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(20));
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setProtocols(new String[]{protocol});
            parameters.setServerNames(name.isEmpty() ? List.of() : List.of(new SNIHostName(name)));
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSubjectX500Principal().getName()
                    .replaceFirst(".*CN=([^,]*).*", "$1");
        }
    }

    private static HttpListener serve(SslContext tls) throws Exception {
        return HttpListener.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), () -> tls,
                HttpListener.Limits.standard(10), new CallHandler() {
                    @Override
                    public void handle(HttpCall call) {
                        call.respond(200, new byte[0]);
                    }

                    @Override
                    public String caller(HttpCall head) {
                        return "";
                    }
                }, InstantSource.system());
    }

    @Test
    void theRulesLimitVersionsAndCipherSuites() throws Exception {
        String chosen = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
        assertThat(acceptedSuites(TlsRules.DEFAULT)).hasSize(3);
        assertThat(acceptedSuites(new TlsRules(List.of("TLSv1.3"), List.of())))
                .containsExactly("TLS_AES_128_GCM_SHA256");
        assertThat(
                acceptedSuites(new TlsRules(TlsRules.DEFAULT.protocols(), List.of("TLS_AES_128_GCM_SHA256", chosen))))
                .containsExactly("TLS_AES_128_GCM_SHA256", chosen);
    }

    private List<String> acceptedSuites(TlsRules rules) throws Exception {
        try (HttpListener listener = serve(
                ServerTls.from(certificate("usual", "localhost"), List.of(), List.of(), rules))) {
            return TlsProbe.acceptedSuites(newClient(), listener.port());
        }
    }

    @Test
    void theNameChooses() throws Exception {
        try (HttpListener listener = serve(ServerTls.from(certificate("usual", "usual.example.com"), List.of(
                new ServerTls.SniCertificate(certificate("own.example.com", "api.example.com", "*.wild.example.com"),
                        List.of()),
                new ServerTls.SniCertificate(certificate("late", "api.example.com", "late.example.com"), List.of()),
                new ServerTls.SniCertificate(certificate("given", "covered.example.com"),
                        List.of("late.example.com", "*.given.example.com"))),
                List.of(), TlsRules.DEFAULT))) {
            String[][] names = {{"", "usual"}, {"usual.example.com", "usual"}, {"other.example.com", "usual"},
                    {"own.example.com", "own.example.com"}, {"API.example.com", "own.example.com"},
                    {"x.wild.example.com", "own.example.com"}, {"x.y.wild.example.com", "usual"},
                    {"late.example.com", "given"}, {"x.given.example.com", "given"}, {"covered.example.com", "given"}};
            for (String[] name : names) {
                assertThat(shown(listener, "TLSv1.3", name[0])).as(name[0]).isEqualTo(name[1]);
            }
            assertThat(shown(listener, "TLSv1.2", "late.example.com")).isEqualTo("given");
        }
    }

    @Test
    void theAddressChoosesWhereNoNameIsAskedFor() throws Exception {
        try (HttpListener listener = serve(ServerTls.from(certificate("usual", "localhost"), List.of(
                new ServerTls.SniCertificate(certificate("inside"),
                        List.of(InetAddress.getLoopbackAddress().getHostAddress()))),
                List.of(), TlsRules.DEFAULT))) {
            assertThat(shown(listener, "TLSv1.3", "")).isEqualTo("inside");
            assertThat(shown(listener, "TLSv1.3", "localhost")).isEqualTo("usual");
        }
    }
}
