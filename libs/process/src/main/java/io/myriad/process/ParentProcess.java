package io.myriad.process;

/** The process that has started this one. */
public final class ParentProcess {
    private ParentProcess() {}

    /** Halts this process, without shutdown hooks, when its parent exits. For programs that keep no data. */
    public static void haltOnExit() {
        ProcessHandle.current().parent().ifPresent(parent -> Thread.ofPlatform().daemon().name("parent").start(() -> {
            parent.onExit().join();
            Runtime.getRuntime().halt(1);
        }));
    }
}
