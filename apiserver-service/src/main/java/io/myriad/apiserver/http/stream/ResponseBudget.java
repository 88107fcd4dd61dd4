package io.myriad.apiserver.http.stream;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.myriad.process.BriefLock;

/**
 * The memory for responses that clients have not read yet. A user has room while it holds no more than remains free:
 * one user half, two users a third each. The last response that finds room may exceed that share. Thread-safe.
 *
 * <p>An object or Status is charged with its size before it is encoded. A list holds 2 MiB and three items, or all
 * items if they are converted to protobuf. A batch is charged for each result, and a proxied stream for up to eight
 * chunks of 256 KiB. A watch is charged for one event, and only while its event loop has over 8 MiB unsent.
 */
public final class ResponseBudget {

    /** A user who holds no more than this has room, whatever the others hold. */
    private static final long ASSURED_BYTES = 1 << 20;
    /** A user who holds no more than this may start requests, whatever the others hold. */
    private static final long ASSURED_ADMISSION_BYTES = 8 << 20;
    /** The number of a user's responses that wait for room, from which its new requests wait too. */
    static final int MAX_WAITING_RESPONSES = 8;
    /** The number of a user's requests that wait to start, from which further ones are rejected. */
    static final int MAX_WAITING_REQUESTS = 256;

    private static final class Account {
        final String user;
        final Queue<Waiter> responses = new ArrayDeque<>(0);
        final Queue<Waiter> requests = new ArrayDeque<>(0);
        final Set<Runnable> watches = new LinkedHashSet<>(0);
        long held;

        Account(String user) {
            this.user = user;
        }

        boolean waits() {
            return !responses.isEmpty() || !requests.isEmpty() || !watches.isEmpty();
        }
    }

    /** Compared by identity, as its latch is. */
    private record Waiter(long bytes, CountDownLatch passed) {}

    /** Memory that is charged to a user. */
    public final class Hold {

        private final String user;
        /** Guarded by the budget; negative after the release. */
        private long bytes;

        private Hold(String user, long bytes) {
            this.user = user;
            this.bytes = bytes;
        }

        /** Replaces an estimate without waiting. */
        void resize(long wanted) {
            change(charge(wanted));
        }

        /** Releases the memory. Further calls have no effect. */
        public void release() {
            change(-1);
        }

        private void change(long now) {
            List<Runnable> woken;
            try (var _ = lock.hold()) {
                if (bytes < 0) {
                    return;
                }
                add(account(user), Math.max(0, now) - bytes);
                bytes = now;
                woken = wake();
            }
            woken.forEach(Runnable::run);
        }
    }

    private final long max;
    private final BriefLock lock = new BriefLock();
    private final Map<String, Account> accounts = new HashMap<>();
    private final Set<Account> waiting = new LinkedHashSet<>();
    /** The sum over all users, each counted with at most half of the budget, so that its excess affects no other. */
    private long counted;

    public ResponseBudget(long max) {
        this.max = max;
    }

    /** Returns the memory that is charged to all users. */
    public long held() {
        try (var _ = lock.hold()) {
            return accounts.values().stream().mapToLong(account -> account.held).sum();
        }
    }

    /** Charges memory without waiting. */
    Hold take(String user, long bytes) {
        try (var _ = lock.hold()) {
            add(account(user), charge(bytes));
            return new Hold(user, charge(bytes));
        }
    }

    /**
     * Charges memory once the user has room, in the order of arrival.
     *
     * @param beforeWaiting runs if the user has no room yet
     * @return null after the timeout or an interrupt
     */
    @Nullable
    Hold await(String user, long bytes, Duration timeout, Runnable beforeWaiting) {
        Account account;
        Waiter waiter;
        try (var _ = lock.hold()) {
            account = account(user);
            if (account.responses.isEmpty() && hasRoom(account)) {
                return take(user, bytes);
            }
            waiter = enqueue(account, account.responses, charge(bytes));
        }
        beforeWaiting.run();
        return passes(waiter, account.responses, timeout) ? new Hold(user, waiter.bytes) : null;
    }

    /** Whether the user has room. If not, {@code onRoom} runs once it has; it must not block. */
    boolean hasRoom(String user, Runnable onRoom) {
        try (var _ = lock.hold()) {
            Account account = accounts.get(user);
            if (account == null || hasRoom(account)) {
                return true;
            }
            account.watches.add(onRoom);
            waiting.add(account);
            return false;
        }
    }

    /** Whether the user may start a request, whose response would add to those that it has not read. */
    boolean admits(String user) {
        try (var _ = lock.hold()) {
            Account account = accounts.get(user);
            return account == null || admits(account);
        }
    }

    /** Waits until the user may start a request. Returns false after the timeout, or if too many requests wait. */
    boolean awaitAdmission(String user, Duration timeout) {
        Account account;
        Waiter waiter;
        try (var _ = lock.hold()) {
            account = accounts.get(user);
            if (account == null || admits(account)) {
                return true;
            }
            if (account.requests.size() >= MAX_WAITING_REQUESTS) {
                return false;
            }
            waiter = enqueue(account, account.requests, 0);
        }
        return passes(waiter, account.requests, timeout);
    }

    /** Limits the charge for one response, so that a huge list alone does not stop its user's small requests. */
    private long charge(long bytes) {
        return Math.min(bytes, max / 4 * 3);
    }

    private Account account(String user) {
        return accounts.computeIfAbsent(user, Account::new);
    }

    private void add(Account account, long bytes) {
        counted += Math.min(account.held + bytes, max / 2) - Math.min(account.held, max / 2);
        account.held += bytes;
        forgetIfIdle(account);
    }

    private void forgetIfIdle(Account account) {
        if (account.held == 0 && !account.waits()) {
            accounts.remove(account.user, account);
        }
    }

    private boolean hasRoom(Account account) {
        return account.held <= Math.max(ASSURED_BYTES, max - counted);
    }

    /** Small responses do not wait for room, so they are limited here, at twice the user's share. */
    private boolean admits(Account account) {
        return account.responses.size() < MAX_WAITING_RESPONSES
                && account.held <= Math.max(ASSURED_ADMISSION_BYTES, 2 * (max - counted));
    }

    private Waiter enqueue(Account account, Queue<Waiter> queue, long bytes) {
        Waiter waiter = new Waiter(bytes, new CountDownLatch(1));
        queue.add(waiter);
        waiting.add(account);
        return waiter;
    }

    private boolean passes(Waiter waiter, Queue<Waiter> queue, Duration timeout) {
        try {
            if (waiter.passed.await(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        boolean left;
        List<Runnable> woken;
        try (var _ = lock.hold()) {
            left = queue.remove(waiter);
            woken = wake();
        }
        woken.forEach(Runnable::run);
        return !left;
    }

    /** Lets those waiters pass who may now. Returns the callbacks of watches, to be run without the lock. */
    private List<Runnable> wake() {
        if (waiting.isEmpty()) {
            return List.of();
        }
        List<Runnable> woken = new ArrayList<>(0);
        waiting.removeIf(account -> {
            while (!account.responses.isEmpty() && hasRoom(account)) {
                Waiter next = account.responses.remove();
                add(account, next.bytes);
                next.passed.countDown();
            }
            while (!account.requests.isEmpty() && admits(account)) {
                account.requests.remove().passed.countDown();
            }
            if (hasRoom(account)) {
                woken.addAll(account.watches);
                account.watches.clear();
            }
            forgetIfIdle(account);
            return !account.waits();
        });
        return woken;
    }
}
