package io.myriad.store;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ComponentScan;

import io.myriad.starter.EmbeddedService;
import io.myriad.starter.MyriadService;
import io.myriad.starter.ServiceApplication;

/** The store, which takes etcd's place. */
@SpringBootApplication(proxyBeanMethods = false)
// The subpackages have no beans, and scanning them would delay every start.
@ComponentScan(resourcePattern = "*.class")
@MyriadService(flags = StoreFlags.class)
public class StoreApplication {
    public static void main(String... arguments) {
        ServiceApplication.run(StoreApplication.class, arguments);
    }

    /** Starts the service in the caller's process, without an Actuator. Closing the context stops it. */
    public static ConfigurableApplicationContext start(String... arguments) {
        return EmbeddedService.prepare(new StoreFlags(), StoreConfiguration.class, arguments).start();
    }
}
