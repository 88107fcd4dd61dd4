package io.myriad.starter;

import java.util.List;
import java.util.concurrent.CountDownLatch;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;

import io.myriad.process.CarrierWatchdog;
import io.myriad.starter.flags.ServiceFlags;
import io.myriad.starter.jvm.DnsCacheTtl;
import io.myriad.starter.jvm.HeapSizer;

/**
 * Runs a {@link MyriadService} as a process. In addition to {@link SpringApplication#run} it behaves as upstream's
 * programs do: it answers {@code --help} and {@code --version}, reports invalid input in one line, and exits with 1
 * when the service stops by itself.
 */
public final class ServiceApplication {
    private ServiceApplication() {}

    /** Runs the service until the process is asked to terminate. */
    public static void run(Class<?> application, String... arguments) {
        run(new SpringApplication(application), arguments);
    }

    /** Runs a customized application until the process is asked to terminate. */
    public static void run(SpringApplication application, String... arguments) {
        ServiceFlags flags = flags(application);
        if (flags == null) {
            throw new IllegalArgumentException("no source of the application is annotated with @MyriadService");
        }
        List<String> words = List.of(arguments);
        if (words.contains("--help") || words.contains("-h")) {
            System.out.print(flags.table().usage());
            return;
        }
        if (words.contains("--version")) {
            System.out.println(flags.version());
            return;
        }
        DnsCacheTtl.shorten();
        HeapSizer.start();
        CarrierWatchdog.start();
        try {
            runUntilClosed(application, flags, arguments);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            System.err.println(flags.table().program() + ": " + StartupFailures.describe(e));
        }
        System.exit(1);
    }

    private static void runUntilClosed(SpringApplication application, ServiceFlags flags, String[] arguments)
            throws InterruptedException {
        CountDownLatch closed = new CountDownLatch(1);
        application.setResourceLoader(new ServiceResourceLoader(flags.getClass()));
        // Spring Boot's hook would wait for a startup that may itself be waiting for the store.
        application.setRegisterShutdownHook(false);
        application.addInitializers(starting -> starting.addApplicationListener(
                (ApplicationListener<RestartRequestedEvent>) event -> new Thread(starting::close, "restart").start()));
        ConfigurableApplicationContext context = application.run(arguments);
        context.addApplicationListener((ApplicationListener<ContextClosedEvent>) event -> {
            if (context.equals(event.getApplicationContext())) {
                closed.countDown();
            }
        });
        Runtime.getRuntime().addShutdownHook(new Thread(context::close, flags.name() + "-shutdown"));
        if (!context.isClosed()) {
            closed.await();
        }
    }

    /** Returns the flags of an application, or null if it is not a {@link MyriadService}. */
    static @Nullable ServiceFlags flags(SpringApplication application) {
        for (Object source : application.getAllSources()) {
            MyriadService service = source instanceof Class<?> type ? type.getAnnotation(MyriadService.class) : null;
            if (service != null) {
                return BeanUtils.instantiateClass(service.flags());
            }
        }
        return null;
    }
}
