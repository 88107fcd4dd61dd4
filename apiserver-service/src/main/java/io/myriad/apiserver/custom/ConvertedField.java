package io.myriad.apiserver.custom;

import java.util.List;

import io.myriad.api.custom.Structural;
import io.myriad.apiserver.registry.ObjectForm;
import io.myriad.apiserver.storage.CachedObject;

/**
 * A selectable field of one version of a custom resource, whose value may only exist after webhook conversion.
 *
 * @param form converts objects to that version
 * @param path the field's path in that version
 */
record ConvertedField(ObjectForm form, List<String> path) {
    /** Returns the field's key in storage, qualified by version because versions may reuse a field name. */
    static String name(String version, String field) {
        return version + "/" + field;
    }

    /** Returns the field's value for field selectors. May block on the webhook. */
    String value(CachedObject object) {
        return Structural.at(form.decode(object), path).asString("");
    }
}
