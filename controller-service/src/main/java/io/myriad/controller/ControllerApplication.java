package io.myriad.controller;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ComponentScan;

import io.myriad.starter.EmbeddedService;
import io.myriad.starter.MyriadService;
import io.myriad.starter.ServiceApplication;

/** The controller manager, which takes kube-controller-manager's place. */
@SpringBootApplication(proxyBeanMethods = false)
// The subpackages have no beans, and scanning them would delay every start.
@ComponentScan(resourcePattern = "*.class")
@MyriadService(flags = ControllerFlags.class)
public class ControllerApplication {
    public static void main(String... arguments) {
        ServiceApplication.run(ControllerApplication.class, arguments);
    }

    /** Starts the service in the caller's process, without an Actuator. Closing the context stops it. */
    public static ConfigurableApplicationContext start(String... arguments) {
        return EmbeddedService.prepare(new ControllerFlags(), ControllerConfiguration.class, arguments).start();
    }
}
