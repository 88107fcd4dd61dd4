package io.myriad.dashboard;

import org.springframework.boot.autoconfigure.SpringBootApplication;

import io.myriad.starter.MyriadService;
import io.myriad.starter.ServiceApplication;

/** A live view of a cluster in the browser. */
@SpringBootApplication(proxyBeanMethods = false)
@MyriadService(flags = DashboardFlags.class)
public class DashboardApplication {
    public static void main(String... arguments) {
        // The command reserves standard error for the prompts of credential plugins, and reads failures from the log.
        if (Boolean.getBoolean("myriad.errors-to-output")) {
            System.setErr(System.out);
        }
        ServiceApplication.run(DashboardApplication.class, arguments);
    }
}
