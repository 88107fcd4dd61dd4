package io.myriad.apiserver.admission;

/** A mutating plugin that calls webhooks or policies, which may be invoked a second time. */
public interface ReinvocablePlugin extends AdmissionPlugin {
    /** Runs the webhooks or policies that are due in this invocation. */
    void admit(Attributes write, Reinvocation.PluginState turn);
}
