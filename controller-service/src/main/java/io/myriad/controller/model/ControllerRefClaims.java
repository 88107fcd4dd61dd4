package io.myriad.controller.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

import io.myriad.api.codec.ObjectBytes.OwnerReference;

/**
 * The objects that a controller owns, adopts and releases, like upstream's ControllerRefManager: it adopts objects that
 * match its selector and have no controller, and releases those that no longer match.
 *
 * @param owned objects that it controls and that match
 * @param adoptable orphans that match
 * @param released objects that it controls but that no longer match
 */
public record ControllerRefClaims<T>(List<T> owned, List<T> adoptable, List<T> released) {
    /** Classifies candidates by the owner's selector. */
    public static <T> ControllerRefClaims<T> of(CachedObject owner, Collection<T> candidates,
            Function<T, ObjectMeta> metadata) {
        return of(owner, candidates, metadata, any -> true);
    }

    /** Classifies candidates by the owner's selector and an additional filter. */
    public static <T> ControllerRefClaims<T> of(CachedObject owner, Collection<T> candidates,
            Function<T, ObjectMeta> metadata,
            Predicate<T> suitable) {
        ControllerRefClaims<T> claims = new ControllerRefClaims<>(new ArrayList<>(candidates.size()), new ArrayList<>(),
                new ArrayList<>());
        boolean ownerLives = !owner.meta().terminating();
        for (T candidate : candidates) {
            ObjectMeta meta = metadata.apply(candidate);
            OwnerReference controller = meta.controller();
            boolean matches = owner.selector().matches(meta.labels()) && suitable.test(candidate);
            if (controller != null) {
                if (!controller.uid().equals(owner.meta().uid())) {
                    continue;
                }
                if (matches) {
                    claims.owned.add(candidate);
                } else if (ownerLives && !meta.terminating()) {
                    claims.released.add(candidate);
                }
            } else if (matches && ownerLives && !meta.terminating()) {
                claims.adoptable.add(candidate);
            }
        }
        return claims;
    }
}
