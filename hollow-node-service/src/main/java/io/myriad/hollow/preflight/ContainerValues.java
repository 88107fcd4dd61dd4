package io.myriad.hollow.preflight;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/** What the checks of a container need beyond its spec. Expanding and finding may read API objects. */
public interface ContainerValues {
    /** Expands the {@code $(NAME)} references to defined variables. Returns null if the result is unknown. */
    @Nullable
    String expand(String text);

    /** Returns what a volume of the pod has at an absolute path when the container starts. */
    FileInfo find(String volume, String path);

    /** Returns the variables whose values are at hand. */
    Map<String, String> variables();
}
