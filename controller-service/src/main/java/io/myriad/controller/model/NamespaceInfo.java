package io.myriad.controller.model;

import java.util.List;

/**
 * The cached fields of a Namespace.
 *
 * @param active whether its phase is Active
 * @param finalizers its {@code spec.finalizers}
 */
public record NamespaceInfo(ObjectMeta meta, boolean active, List<String> finalizers) {}
