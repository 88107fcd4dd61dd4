package io.myriad.whatif.repository;

import org.jspecify.annotations.Nullable;

/**
 * What is deployed together, and checked apart from everything else.
 *
 * @param id equal for its two revisions
 * @param name for the user
 * @param values the file of values that tells it from the other units of its chart; empty if there is none
 * @param named whether it is at a path of the command line itself
 * @param link null unless an object of Flux or Argo CD installs it
 */
record Unit(String id, String name, String values, Recipe recipe, String namespace, boolean named,
        @Nullable Link link) {
    /** Returns the unit that an object of this one installs. */
    Unit child(Link child) {
        return new Unit(id + " > " + child.name(), child.name(), "", child.recipe(), child.namespace(), false, child);
    }
}
