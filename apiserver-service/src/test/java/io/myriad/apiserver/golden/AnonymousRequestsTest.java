package io.myriad.apiserver.golden;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class AnonymousRequestsTest {
    @AutoClose
    private static @Nullable GoldenServer server;

    /** As in kube-apiserver v1.37.2, AlwaysAllow overrules {@code --anonymous-auth}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --authorization-mode=AlwaysAllow                       | 401
            --authorization-mode=AlwaysAllow --anonymous-auth=true | 401
            --authorization-mode=RBAC,AlwaysAllow                  | 401
            --authorization-mode=Node,RBAC                         | 403
            --authorization-mode=AlwaysDeny                        | 403
            --authorization-mode=RBAC --anonymous-auth=false       | 401
            """)
    void needAnAuthorizerThatDecides(String flags, int code) throws Exception {
        if (server == null) {
            server = GoldenServer.start("10.0.0.0/16", flags.split(" "));
        } else {
            server.restart(flags.split(" "));
        }
        assertThat(server.stranger().send("GET", "/api/v1/secrets", Map.of(), null).code()).isEqualTo(code);
    }
}
