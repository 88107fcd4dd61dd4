package io.myriad.check.model;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ContactTest {
    @ParameterizedTest
    @ValueSource(strings = {"dial tcp 127.0.0.1:4317: connect: connection refused",
            "dial tcp [::1]:4317: connect: connection refused",
            "dial tcp :8080: connect: connection refused",
            "java.net.ConnectException: Connection refused: localhost/127.0.0.1:80",
            "HTTPConnectionPool(host='localhost', port=80): [Errno 111] Connection refused", "reconciled in 2 ms"})
    void aServerOnThisMachineIsNoMissingApplication(String line) {
        assertThat(Contact.logged(0, line)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dial tcp 192.0.2.7:5432: connect: connection refused           | 192.0.2.7
            dial tcp: lookup db.default.svc on 127.0.0.53:53: no such host | db.default.svc
            dial tcp: lookup db on [::1]:53: dial udp [::1]:53: refused    | db
            java.net.UnknownHostException: db: Name or service not known   | db
            could not reach the database: Connection refused               | ''
            """)
    void findsTheHostOfAFailedConnection(String line, String host) {
        assertThat(Contact.logged(0, line)).map(Contact::host).hasValue(host);
    }
}
