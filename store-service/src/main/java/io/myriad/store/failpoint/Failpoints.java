package io.myriad.store.failpoint;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * The active failpoints of this process. They are enabled only if the process was started with one of gofail's
 * environment variables; otherwise a failpoint checks a constant, which the compiler removes.
 */
public final class Failpoints {

    /** Environment variable with the address of the HTTP endpoint that sets failpoints at run time. */
    static final String ADDRESS_VARIABLE = "GOFAIL_HTTP";
    /** Environment variable with the failpoints to enable at startup. */
    static final String TERMS_VARIABLE = "GOFAIL_FAILPOINTS";
    /** Exit code of a Go program that panics. */
    private static final int PANIC_EXIT = 2;

    static final boolean ENABLED = isSet(System.getenv(), ADDRESS_VARIABLE) || isSet(System.getenv(), TERMS_VARIABLE);
    static final Failpoints PROCESS = new Failpoints(Failpoints::die);

    private static boolean started;

    private final AtomicReferenceArray<@Nullable FailpointTerms> terms = new AtomicReferenceArray<>(
            Failpoint.values().length);
    private final Consumer<Failpoint> terminator;
    /** Held while responding to a request, so that a client that triggers a panic gets its response first. */
    private final ReentrantLock answering = new ReentrantLock();

    /** @param terminator terminates the process */
    Failpoints(Consumer<Failpoint> terminator) {
        this.terminator = terminator;
    }

    private static boolean isSet(Map<String, String> environment, String variable) {
        return !environment.getOrDefault(variable, "").isEmpty();
    }

    /**
     * Enables the failpoints and the HTTP endpoint that the environment variables specify. Runs once per process, even
     * if it has several stores.
     *
     * @throws IllegalArgumentException with a message for the user, if a variable is invalid
     */
    public static synchronized void start() {
        if (ENABLED && !started) {
            started = true;
            PROCESS.setAll(System.getenv().getOrDefault(TERMS_VARIABLE, ""));
            if (isSet(System.getenv(), ADDRESS_VARIABLE)) {
                FailpointServer.start(System.getenv(ADDRESS_VARIABLE), PROCESS);
            }
        }
    }

    /** Halts the process like {@code kill -9}, without closing or flushing anything. */
    private static void die(Failpoint failpoint) {
        System.err.println("failpoint panic: " + failpoint.text());
        Runtime.getRuntime().halt(PANIC_EXIT);
    }

    ReentrantLock answering() {
        return answering;
    }

    /** Sets several failpoints from a list of the form {@code NAME=TERMS;NAME=TERMS}. */
    void setAll(String all) {
        for (String each : all.split(";")) {
            if (!each.isEmpty()) {
                int separator = each.indexOf('=');
                if (separator < 0) {
                    throw new IllegalArgumentException("bad failpoint \"" + each + "\": expected NAME=TERMS");
                }
                Failpoint failpoint = find(each.substring(0, separator));
                if (failpoint == null) {
                    throw new IllegalArgumentException(
                            "failpoint " + each.substring(0, separator) + " does not exist");
                }
                set(failpoint, each.substring(separator + 1));
            }
        }
    }

    static @Nullable Failpoint find(String name) {
        return Arrays.stream(Failpoint.values()).filter(each -> each.text().equals(name)).findFirst().orElse(null);
    }

    void set(Failpoint failpoint, String text) {
        terms.set(failpoint.ordinal(),
                FailpointTerms.parse(text, () -> ThreadLocalRandom.current().nextDouble()));
    }

    /** Disables a failpoint; returns whether it was enabled. */
    boolean clear(Failpoint failpoint) {
        return terms.getAndSet(failpoint.ordinal(), null) != null;
    }

    /** The active terms of a failpoint; null if it is disabled. */
    @Nullable
    FailpointTerms at(Failpoint failpoint) {
        return terms.get(failpoint.ordinal());
    }

    /** Executes the failpoint's next action; returns whether the caller must skip its next step. */
    boolean reached(Failpoint failpoint) {
        FailpointTerms here = terms.get(failpoint.ordinal());
        FailpointTerms.Action action = here == null ? null : here.next();
        return action != null && switch (action) {
            case FailpointTerms.Action.Off off -> false;
            case FailpointTerms.Action.Return left -> true;
            case FailpointTerms.Action.Sleep sleep -> {
                sleep(sleep.nanos());
                yield false;
            }
            case FailpointTerms.Action.Panic panic -> {
                answering.lock();
                try {
                    terminator.accept(failpoint);
                } finally {
                    answering.unlock();
                }
                yield false;
            }
            case FailpointTerms.Action.Print print -> {
                System.out.println("failpoint print: " + failpoint.text());
                yield false;
            }
        };
    }

    private static void sleep(long nanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
