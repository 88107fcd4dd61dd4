package io.myriad.whatif.input;

import org.jspecify.annotations.Nullable;

/**
 * Both revisions with one set of values.
 *
 * @param values the file of values that tells it from the other variants; empty if there are none
 * @param old null if there is no old revision, or it cannot be read
 * @param obstacle why the old revision cannot be read; empty if it can, or none was named
 */
public record Variant(String values, Content current, @Nullable Content old, String obstacle) {}
