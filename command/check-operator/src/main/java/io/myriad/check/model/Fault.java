package io.myriad.check.model;

import java.util.Locale;

import io.myriad.terminal.UserError;

/**
 * A disturbance of one run.
 *
 * @param target the number of a write, counted from 1, or a resource with its group
 */
public record Fault(Kind kind, String target) {
    public static final Fault NONE = new Fault(Kind.NONE, "");

    public enum Kind {
        NONE("without a fault"),
        /** Kills the operator before it gets the response to an effective write. */
        CRASH("when the operator is killed after its write %s"),
        /** Breaks all connections before the response to an effective write, and refuses new ones for a while. */
        OUTAGE("when the API server is away after the operator's write %s"),
        /** Changes the resource version of an object just before a conditional write. */
        CONFLICT("when the operator's update %s meets a conflict"),
        /** Delays every event of a resource's watches. */
        DELAY("when the events of %s arrive late"),
        /** Withholds the events of a resource's watches in each step, and then ends them with status 410. */
        EXPIRE("when the watches of %s miss events and expire");

        private final String description;

        Kind(String description) {
            this.description = description;
        }
    }

    public static Fault at(Kind kind, int write) {
        return new Fault(kind, Integer.toString(write));
    }

    /** Parses the form of {@link #toString}. */
    public static Fault parse(String text) {
        if (!text.matches("(crash|outage|conflict):[1-9]\\d{0,5}|(delay|expire):[a-z0-9][-.a-z0-9]*")) {
            throw new UserError(
                    "'" + text + "' is not a fault; use one from a report, such as crash:3 or delay:deployments.apps");
        }
        String[] parts = text.split(":", 2);
        return new Fault(Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)), parts[1]);
    }

    /** Returns a clause such as "when the operator is killed after its write 3". */
    public String description() {
        return kind.description.formatted(target);
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + ":" + target;
    }
}
