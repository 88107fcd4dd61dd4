package io.myriad.store.raft;

import com.alipay.sofa.jraft.core.NodeImpl;
import org.slf4j.LoggerFactory;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * Preserves the JVM's handler for the signal that it uses to sample threads. JRaft installs its own handler when its
 * node class is loaded; a Flight Recorder recording would then contain no samples, and each attempt would leave three
 * files in the working directory.
 */
final class SamplingSignal {

    private static final String NAME = "USR2";

    private SamplingSignal() {}

    /** Loads JRaft's node class and restores the JVM's signal handler. */
    static void keep() {
        try {
            Signal signal = new Signal(NAME);
            SignalHandler ofJvm = Signal.handle(signal, SignalHandler.SIG_IGN);
            try {
                NodeImpl.GLOBAL_NUM_NODES.get();
            } finally {
                Signal.handle(signal, ofJvm);
            }
        } catch (IllegalArgumentException e) {
            LoggerFactory.getLogger(SamplingSignal.class).debug("There is no such signal here: {}", e.getMessage());
        }
    }
}
