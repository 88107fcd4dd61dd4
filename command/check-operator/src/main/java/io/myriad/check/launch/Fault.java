package io.myriad.check.launch;

import java.util.Locale;
import java.util.regex.Pattern;

import io.myriad.terminal.UserError;

/**
 * A disturbance of one run.
 *
 * @param resource a resource with its group, and for a conflict with its subresource; empty for all resources
 * @param write the number of a write to that resource, or of a step, counted from 1; 0 if the fault concerns watches
 */
public record Fault(Kind kind, String resource, int write) {
    public static final Fault NONE = new Fault(Kind.NONE, "", 0);

    /** Deletes the objects that the operator has created for the samples, while it is down. */
    public static final Fault DOWN_CHILDREN = new Fault(Kind.DOWN, "children", 0);
    private static final String RESOURCE = "[a-z0-9][-.a-z0-9]*";
    private static final String WRITE = "[1-9]\\d{0,5}";
    private static final Pattern SYNTAX = Pattern
            .compile("(crash|down|outage|conflict):%2$s|conflict:%1$s(/%1$s)?:%2$s|(delay|expire):%1$s"
                    .formatted(RESOURCE, WRITE));

    public enum Kind {
        NONE("without a fault"),
        /** Kills the operator before it gets the response to an effective write. */
        CRASH("when the operator is killed after its write %s"),
        /** Kills the operator before a step, and starts it when the samples have been changed or deleted. */
        DOWN("when the operator is down during step %s"),
        /** Breaks all connections before the response to an effective write, and refuses new ones for a while. */
        OUTAGE("when the API server is away after the operator's write %s"),
        /** Changes the resource version of an object just before a conditional write. */
        CONFLICT("when the operator's update %s meets a conflict"),
        /** Delays every event of a resource's watches. */
        DELAY("when the events of %s arrive late"),
        /** Withholds the events of a resource's watches in each step, and then compacts them, which causes status 410. */
        EXPIRE("when the watches of %s miss events and expire");

        private final String description;

        Kind(String description) {
            this.description = description;
        }
    }

    /** Returns a fault at a write, which is counted over all resources. */
    public static Fault at(Kind kind, int write) {
        return new Fault(kind, "", write);
    }

    /** Returns a fault of a resource's watches. */
    public static Fault of(Kind kind, String resource) {
        return new Fault(kind, resource, 0);
    }

    /** Parses the form of {@link #toString}. */
    public static Fault parse(String text) {
        if (text.equals(DOWN_CHILDREN.toString())) {
            return DOWN_CHILDREN;
        }
        if (!SYNTAX.matcher(text).matches()) {
            throw new UserError(
                    "'" + text + "' is not a fault; use one from a report, such as crash:3 or delay:deployments.apps");
        }
        String[] parts = text.split(":", -1);
        Kind kind = Kind.valueOf(parts[0].toUpperCase(Locale.ROOT));
        return kind == Kind.DELAY || kind == Kind.EXPIRE
                ? of(kind, parts[1])
                : new Fault(kind, parts.length == 2 ? "" : parts[1], Integer.parseInt(parts[parts.length - 1]));
    }

    /** Whether it kills the operator. */
    public boolean kills() {
        return kind == Kind.CRASH || kind == Kind.DOWN;
    }

    /** Returns a clause such as "when the operator is killed after its write 3". */
    public String description() {
        if (equals(DOWN_CHILDREN)) {
            return "when the samples' children are deleted while the operator is down";
        }
        return kind.description
                .formatted(write == 0 ? resource : write + (resource.isEmpty() ? "" : " of " + resource));
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + (resource.isEmpty() ? "" : ":" + resource)
                + (write == 0 ? "" : ":" + write);
    }
}
