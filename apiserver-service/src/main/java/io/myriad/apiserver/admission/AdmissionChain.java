package io.myriad.apiserver.admission;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import io.myriad.apiserver.admission.AdmissionMetrics.Phase;
import io.myriad.certificates.Reloaded;

/** Runs the admission plugins: all mutating phases in order, then all validating ones. */
public final class AdmissionChain implements AutoCloseable {
    private record Measured(AdmissionPlugin plugin, AdmissionMetrics metrics) {}

    private final List<AdmissionPlugin> plugins;
    private final Map<AdmissionPlugin.Operation, List<Measured>> mutating;
    private final Map<AdmissionPlugin.Operation, List<Measured>> validating;
    private final List<IndexedInformer<?>> informers;
    private final List<Reloaded<?>> files;
    private final AdmissionMetrics phases;

    /** Creates a chain without informers or metrics. */
    public AdmissionChain(List<AdmissionPlugin> plugins) {
        this(plugins, List.of(), List.of(), new CompositeMeterRegistry());
    }

    /**
     * @param informers the informers that the plugins depend on
     * @param files the configuration files that are reloaded for the plugins
     * @param registry the registry for admission metrics
     */
    public AdmissionChain(List<AdmissionPlugin> plugins, List<IndexedInformer<?>> informers,
            List<Reloaded<?>> files, MeterRegistry registry) {
        this.plugins = List.copyOf(plugins);
        List<Measured> all = plugins.stream()
                .map(plugin -> new Measured(plugin, AdmissionMetrics.ofPlugin(registry, plugin.name()))).toList();
        this.mutating = byOperation(all.stream().filter(one -> one.plugin instanceof ReinvocablePlugin
                || implementsPhase(one.plugin, "admit")).toList());
        this.validating = byOperation(all.stream().filter(one -> implementsPhase(one.plugin, "validate")).toList());
        this.informers = List.copyOf(informers);
        this.files = List.copyOf(files);
        this.phases = AdmissionMetrics.ofPhases(registry);
    }

    private static Map<AdmissionPlugin.Operation, List<Measured>> byOperation(List<Measured> plugins) {
        Map<AdmissionPlugin.Operation, List<Measured>> concerned = new EnumMap<>(AdmissionPlugin.Operation.class);
        for (AdmissionPlugin.Operation operation : AdmissionPlugin.Operation.values()) {
            concerned.put(operation,
                    plugins.stream().filter(one -> one.plugin.operations().contains(operation)).toList());
        }
        return concerned;
    }

    /** Whether the plugin overrides the method of a phase. Most plugins are either mutating or validating. */
    private static boolean implementsPhase(AdmissionPlugin plugin, String phase) {
        try {
            return plugin.getClass().getMethod(phase, AdmissionPlugin.Attributes.class)
                    .getDeclaringClass() != AdmissionPlugin.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts the informers and returns at once; requests that need one wait until it has synced. */
    public void start() {
        informers.forEach(IndexedInformer::start);
    }

    @Override
    public void close() {
        informers.forEach(IndexedInformer::close);
        files.forEach(Reloaded::close);
    }

    /** Whether any plugin needs the decoded objects of a write; see {@link AdmissionPlugin#readsObjects}. */
    public boolean readsObjects(AdmissionPlugin.Attributes write) {
        for (AdmissionPlugin plugin : plugins) {
            if (plugin.readsObjects(write)) {
                return true;
            }
        }
        return false;
    }

    /** Runs the mutating phase, and reinvokes the plugins once if a policy or webhook changed the object. */
    public void admit(AdmissionPlugin.Attributes attributes) {
        long start = System.nanoTime();
        boolean rejected = true;
        try {
            Reinvocation reinvocation = new Reinvocation();
            change(attributes, reinvocation);
            if (reinvocation.needed()) {
                reinvocation.startSecondPass();
                change(attributes, reinvocation);
            }
            rejected = false;
        } finally {
            phases.record(Phase.ADMIT, attributes.operation(), rejected, System.nanoTime() - start);
        }
    }

    private void change(AdmissionPlugin.Attributes attributes, Reinvocation reinvocation) {
        long start = System.nanoTime();
        for (Measured one : mutating.getOrDefault(attributes.operation(), List.of())) {
            boolean rejected = true;
            try {
                if (one.plugin instanceof ReinvocablePlugin asking) {
                    Reinvocation.PluginState turn = reinvocation.stateOf(asking.name(), attributes.object());
                    asking.admit(attributes, turn);
                    turn.end(attributes.object());
                } else {
                    one.plugin.admit(attributes);
                }
                rejected = false;
            } finally {
                long end = System.nanoTime();
                one.metrics.record(Phase.ADMIT, attributes.operation(), rejected, end - start);
                start = end;
            }
        }
    }

    /** Runs the validating phase, in which any plugin can reject the request. */
    public void validate(AdmissionPlugin.Attributes attributes) {
        long first = System.nanoTime();
        long start = first;
        boolean rejected = true;
        try {
            for (Measured one : validating.getOrDefault(attributes.operation(), List.of())) {
                rejected = true;
                try {
                    one.plugin.validate(attributes);
                    rejected = false;
                } finally {
                    long end = System.nanoTime();
                    one.metrics.record(Phase.VALIDATE, attributes.operation(), rejected, end - start);
                    start = end;
                }
            }
        } finally {
            phases.record(Phase.VALIDATE, attributes.operation(), rejected, start - first);
        }
    }

    /** Returns the names of the plugins, in order. */
    public List<String> names() {
        return plugins.stream().map(AdmissionPlugin::name).toList();
    }
}
