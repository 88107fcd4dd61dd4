package io.myriad.apiserver.http.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.apiserver.http.call.CallHandler;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.Reloaded;
import io.myriad.certificates.TlsRules;

import static org.assertj.core.api.Assertions.assertThat;

/** A listener whose certificate is replaced while it serves. */
class RenewedCertificateTest {
    private static SSLSocket connect(int port) throws Exception {
        SSLContext client = SSLContext.getInstance("TLS");
        client.init(null, new TrustManager[]{InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0]}, null);
        SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(20_000);
        socket.startHandshake();
        return socket;
    }

    private static String shown(SSLSocket socket) throws Exception {
        return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSubjectX500Principal().getName();
    }

    @Test
    void newConnectionsGetTheNewCertificateAndOthersGoOn(@TempDir Path directory) throws Exception {
        Path certificate = directory.resolve("tls.crt");
        Path key = directory.resolve("tls.key");
        CertificateAuthority authority = CertificateAuthority.create("ca", InstantSource.system());
        authority.issueServer("first", List.of("localhost")).write(certificate, key);
        try (Reloaded<SslContext> files = Reloaded.every(Duration.ofDays(1), List.of(certificate, key),
                () -> ServerTls.from(CredentialChain.read(certificate, key), List.of(), List.of(), TlsRules.DEFAULT),
                info -> {}, warning -> {});
                HttpListener listener = HttpListener.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        files, HttpListener.Limits.standard(10),
                        new CallHandler() {
                            @Override
                            public void handle(HttpCall call) {
                                call.respond(200, new byte[0]);
                            }

                            @Override
                            public String caller(HttpCall head) {
                                return "";
                            }
                        }, InstantSource.system());
                SSLSocket before = connect(listener.port())) {
            assertThat(shown(before)).contains("first");
            authority.issueServer("second", List.of("localhost")).write(certificate, key);
            files.refresh();
            try (SSLSocket after = connect(listener.port())) {
                assertThat(shown(after)).contains("second");
            }
            before.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: h\r\n\r\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            assertThat(new String(before.getInputStream().readNBytes(12), java.nio.charset.StandardCharsets.US_ASCII))
                    .isEqualTo("HTTP/1.1 200");
        }
    }
}
