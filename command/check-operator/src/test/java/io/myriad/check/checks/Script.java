package io.myriad.check.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import io.myriad.check.Yaml;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Contact;
import io.myriad.check.model.LogLine;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.model.SecretValues;

/** Builds a run step by step. Requests belong to the next step, and each step takes 100 s. */
final class Script {
    static final String SHOP = "{apiVersion: example.com/v1, kind: Shop, metadata: {name: books}}";
    private static final long STEP_MILLIS = 100_000;

    final SecretValues secrets = new SecretValues();
    final List<Contact> contacts = new ArrayList<>();
    final List<LogLine> log = new ArrayList<>();
    final List<String> gaps = new ArrayList<>();
    /** The namespace of the following requests. */
    String namespace = "";
    boolean ready;
    boolean settled = true;
    List<String> unready = List.of();
    Set<String> watched = Set.of("shops");
    long bytes;
    String exit = "";
    Run.Injection injection = Run.Injection.NONE;
    private final List<Run.Step> steps = new ArrayList<>();
    private final List<ApiCall> calls = new ArrayList<>();

    Script(String... atStart) {
        end(Run.Action.START, atStart);
    }

    static String object(String kind, String name) {
        return "{apiVersion: v1, kind: %s, metadata: {name: %s}}".formatted(kind, name);
    }

    Script with(Consumer<Script> change) {
        change.accept(this);
        return this;
    }

    /** Adds requests such as "2 update shops/books/status 409 MESSAGE", each at a second of the step. */
    Script calls(String... requests) {
        for (String request : requests) {
            String[] words = (request.strip() + " ").split(" ", 5);
            String[] path = (words[2] + "/").split("/", -1);
            String message = words[4].strip();
            int code = Integer.parseInt(words[3]);
            // The last word of a successful request is the field that it replaces.
            calls.add(new ApiCall(steps.size() * STEP_MILLIS + 1000 * Long.parseLong(words[0]), steps.size(), words[1],
                    new ObjectKey("", path[0], namespace, path[1]), path[2], "", code, code < 400 ? "" : message,
                    message.equals("denied") ? Set.of(ApiCall.Trait.DENIED) : Set.of(),
                    code < 400 && !message.isEmpty() ? new ApiCall.Change(List.of(message), List.of(message)) : null));
        }
        return this;
    }

    Script writes() {
        return calls("0 update shops/books/status 200");
    }

    Script faulty() {
        injection = new Run.Injection(steps.size() * STEP_MILLIS, "", null);
        return this;
    }

    Script restarted(String... objects) {
        injection = new Run.Injection(steps.size() * STEP_MILLIS, "",
                new Run.Restart(steps.size(), Yaml.snapshot(objects)));
        return this;
    }

    Script applied(String... objects) {
        return end(Run.Action.APPLY, objects);
    }

    Script deleted(String... objects) {
        return end(Run.Action.DELETE, objects);
    }

    private Script end(Run.Action action, String... objects) {
        steps.add(new Run.Step(action, "step " + steps.size(), settled, (steps.size() + 1) * STEP_MILLIS,
                Yaml.snapshot(objects), ready,
                unready, List.of(), watched, bytes));
        return this;
    }

    Run run() {
        return new Run(steps, calls, Map.of(), Set.of(), injection, contacts, Set.of(), gaps, exit, log, secrets);
    }
}
