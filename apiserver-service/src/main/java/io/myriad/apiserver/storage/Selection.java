package io.myriad.apiserver.storage;

import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;

/**
 * The selection of a list or watch request.
 *
 * @param namespace empty for all namespaces and for cluster-scoped resources
 * @param labels the label selector
 * @param fields the field selector, already validated for the kind
 * @param withUnreadable whether {@link CachedObject.Unreadable} objects may be in the result, instead of failing the
 *         request; only for readers inside the API server
 */
public record Selection(String namespace, LabelSelector labels, FieldSelector fields, boolean withUnreadable) {
    public Selection(String namespace, LabelSelector labels, FieldSelector fields) {
        this(namespace, labels, fields, false);
    }
}
