package io.myriad.analysis;

import java.time.Instant;
import java.util.Objects;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.schema.Schema;
import io.myriad.control.client.ApiObject;

/** Reads parts that objects of several kinds have. */
public final class Views {
    private Views() {}

    public static ObjectView of(ApiObject object) {
        return object.bytes()
                .view(Objects.requireNonNull(
                        Schema.builtin().kind(GroupVersionKind.of(object.apiVersion(), object.kind()))));
    }

    /** Returns a timestamp in milliseconds since the epoch, or 0 if it is absent. */
    public static long millis(ObjectView timestamp) {
        Instant time = timestamp.time();
        return time == null ? 0 : time.toEpochMilli();
    }

    /** Returns the element of a list that has a name, otherwise an absent view. */
    public static ObjectView named(ObjectView list, String name) {
        for (ObjectView element : list) {
            if (element.at("name").text().equals(name)) {
                return element;
            }
        }
        return ObjectView.absent();
    }

    /** Returns the condition of a type if it has the given status, otherwise an absent view. */
    public static ObjectView condition(ObjectView status, String type, String value) {
        for (ObjectView condition : status.at("conditions")) {
            if (condition.at("type").text().equals(type) && condition.at("status").text().equals(value)) {
                return condition;
            }
        }
        return ObjectView.absent();
    }
}
