package io.myriad.analysis;

import java.util.Comparator;
import java.util.Locale;

import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;
import io.myriad.model.simulation.Imported;

/** The controller of pods, or a pod that has none. */
public record Workload(String kind, String namespace, String name) implements Comparable<Workload> {
    private static final Comparator<Workload> ORDER = Comparator.comparing(Workload::namespace)
            .thenComparing(Workload::name).thenComparing(Workload::kind);

    /** Returns the controller of an object, even one that an import lacked; otherwise the object itself. */
    public static Workload controlling(ObjectView metadata, Workload self) {
        ObjectView owner = controllerReference(metadata);
        if (owner.isPresent()) {
            return new Workload(owner.at("kind").text(), self.namespace, owner.at("name").text());
        }
        String[] missing = metadata.at("annotations").at(Imported.MISSING_OWNER).text().split("/", 2);
        return missing.length == 2 ? new Workload(missing[0], self.namespace, missing[1]) : self;
    }

    static Workload of(ApiObject object) {
        return new Workload(object.kind(), object.namespace(), object.name());
    }

    static ObjectView controllerReference(ObjectView metadata) {
        for (ObjectView owner : metadata.at("ownerReferences")) {
            if (owner.at("controller").flag(false)) {
                return owner;
            }
        }
        return ObjectView.absent();
    }

    /** Returns {@code kind/name}, as kubectl accepts it. */
    public String reference() {
        return kind.toLowerCase(Locale.ROOT) + "/" + name;
    }

    @Override
    public int compareTo(Workload other) {
        return ORDER.compare(this, other);
    }
}
