package io.myriad.apiserver;

import java.nio.file.Path;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import io.myriad.store.StoreApplication;
import io.myriad.testing.ActuatorClient;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT, properties = {
        "myriad.apiserver.secure-port=0", "myriad.apiserver.authorization-mode=RBAC"})
@DirtiesContext
final class ApiserverApplicationTest {
    @TempDir
    private static Path directory;
    private static ConfigurableApplicationContext store;

    private final ActuatorClient actuator;

    ApiserverApplicationTest(@Value("${local.server.port}") int port) {
        this.actuator = new ActuatorClient(port);
    }

    @DynamicPropertySource
    static void properties(DynamicPropertyRegistry properties) {
        String url = "http://127.0.0.1:" + FreePorts.one();
        store = StoreApplication.start("--data-dir=" + directory.resolve("store"), "--listen-client-urls=" + url);
        properties.add("myriad.apiserver.etcd-servers", () -> url);
        properties.add("myriad.apiserver.cert-dir", () -> directory.resolve("certificates").toString());
    }

    /** The store is closed with the context, after the API server has stopped. */
    @BeforeAll
    static void closeStoreLast(ConfigurableApplicationContext apiserver) {
        ((DefaultSingletonBeanRegistry) apiserver.getBeanFactory()).registerDisposableBean("testStore", store::close);
    }

    @Test
    void isReadyWithItsStore() {
        assertThat(actuator.body("health/readiness")).contains("\"store\":\"reachable\"");
        assertThat(actuator.body("info")).contains("\"service\":\"apiserver\"");
    }

    @Test
    void describesItsWatchCaches() {
        assertThat(actuator.body("watchcaches")).contains("\"resource\":\"pods\",\"ready\":true,\"objects\":0");
    }

    @Test
    void showsItsOptions() {
        assertThat(actuator.body("configprops/myriad.apiserver")).contains("\"authorizationMode\":[\"RBAC\"]");
    }

}
