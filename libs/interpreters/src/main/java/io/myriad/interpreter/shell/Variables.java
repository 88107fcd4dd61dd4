package io.myriad.interpreter.shell;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.process.ShellException;

/** A shell's variables. Their memory is charged to the budget until this object is closed. */
final class Variables implements AutoCloseable {
    private final Sandbox sandbox;
    private final Budget budget;
    private final Budget.Holding memory;
    private final Map<String, String> values = new LinkedHashMap<>();
    private final Set<String> exported = new HashSet<>();
    private final Set<String> constants = new HashSet<>();
    private final Set<String> removed = new HashSet<>();

    /** @param environment the initial variables, which are all exported */
    Variables(Sandbox sandbox, Map<String, String> environment) {
        this.sandbox = sandbox;
        this.budget = sandbox.budget;
        this.memory = budget.hold();
        budget.spend(environment.size());
        environment.forEach((name, value) -> memory.add(bytes(name, value) + Budget.bytes(name.length())));
        values.putAll(environment);
        exported.addAll(environment.keySet());
    }

    Variables copy() {
        Variables copy = new Variables(sandbox, Map.of());
        budget.spend(values.size() + exported.size() + constants.size() + removed.size());
        copy.memory.add(memory.bytes());
        copy.values.putAll(values);
        copy.exported.addAll(exported);
        copy.constants.addAll(constants);
        copy.removed.addAll(removed);
        return copy;
    }

    /** Returns the memory used by a variable, or 0 if it is unset. */
    static long bytes(String name, @Nullable String value) {
        return value == null ? 0 : Budget.bytes(name.length()) + Budget.bytes(value.length());
    }

    /** Returns a variable's value, or null if it is unset. */
    @Nullable
    String get(String name) {
        budget.spend(name.length());
        return values.get(name);
    }

    /** @param value the new value, or null to unset the variable */
    void set(String name, @Nullable String value) throws ShellException {
        if (constants.contains(name)) {
            throw new ShellException(name + ": is read only");
        }
        String before = get(name);
        memory.add(bytes(name, value) - bytes(name, before));
        if (!Objects.equals(before, value)) {
            sandbox.changed();
        }
        if (value != null) {
            values.put(name, value);
            return;
        }
        values.remove(name);
        if (exported.remove(name)) {
            memory.add(-Budget.bytes(name.length()));
        }
    }

    /** Makes a variable's value unknown to a prediction. */
    void forget(String name) throws ShellException {
        if (!constants.contains(name)) {
            set(name, Placeholder.UNKNOWN);
        }
    }

    /** Records that a variable no longer has the value that the image may have given it. */
    void hideImageValue(String name) {
        if (sandbox.predicts()) {
            mark(removed, name);
        }
    }

    boolean hidesImageValue(String name) {
        return removed.contains(name);
    }

    void export(String name) {
        mark(exported, name);
    }

    void fix(String name) {
        mark(constants, name);
    }

    private void mark(Set<String> marked, String name) {
        if (marked.add(name)) {
            memory.add(Budget.bytes(name.length()));
        }
    }

    Map<String, String> all() {
        return values;
    }

    /** Returns the exported variables. */
    Map<String, String> environment() {
        budget.spend(values.size());
        Map<String, String> environment = new LinkedHashMap<>(values);
        environment.keySet().retainAll(exported);
        return environment;
    }

    @Override
    public void close() {
        memory.close();
    }
}
