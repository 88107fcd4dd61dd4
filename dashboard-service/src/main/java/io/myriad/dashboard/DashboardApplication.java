package io.myriad.dashboard;

import org.springframework.boot.autoconfigure.SpringBootApplication;

import io.myriad.starter.MyriadService;
import io.myriad.starter.ServiceApplication;

/** A live view of a cluster in the browser. */
@SpringBootApplication(proxyBeanMethods = false)
@MyriadService(flags = DashboardFlags.class)
public class DashboardApplication {
    public static void main(String... arguments) {
        ServiceApplication.run(DashboardApplication.class, arguments);
    }
}
