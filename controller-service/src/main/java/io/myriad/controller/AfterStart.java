package io.myriad.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
/** Defers the slow part of the controllers' start until all have started. A controller that starts late runs its own. */
final class AfterStart implements Executor {
    private final ScopedValue<List<Runnable>> deferred = ScopedValue.newInstance();

    /** Runs an action, and then the tasks that it has submitted. */
    void deferDuring(Runnable action) {
        List<Runnable> tasks = new ArrayList<>();
        ScopedValue.where(deferred, tasks).run(action);
        tasks.forEach(Runnable::run);
    }

    @Override
    public void execute(Runnable task) {
        if (deferred.isBound()) {
            deferred.get().add(task);
        } else {
            task.run();
        }
    }
}
