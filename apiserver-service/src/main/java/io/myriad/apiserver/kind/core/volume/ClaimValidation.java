package io.myriad.apiserver.kind.core.volume;

import java.util.List;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.value.Quantity;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.apiserver.kind.validation.TreeComparison;

/** Validates the spec of persistent volume claims and claim templates. */
public final class ClaimValidation {
    static final List<String> ACCESS_MODES = List.of("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany",
            "ReadWriteOncePod");

    private ClaimValidation() {}

    public static void spec(Check spec) {
        accessModes(spec.at("accessModes"));
        LabelValidation.selector(spec.at("selector"));
        Check storage = spec.at("resources").at("requests").key("storage");
        Quantity size = storage.parsed();
        if (size == null) {
            Check at = spec.at("resources").key("storage");
            at.add(FieldError.required(at.path(), ""));
        } else if (size.signum() <= 0) {
            spec.at("resources").key("storage").on(storage.value()).invalid("must be greater than zero");
        }
        spec.at("storageClassName").named(Names::dns1123Subdomain);
        spec.at("volumeAttributesClassName").named(Names::dns1123Subdomain);
        spec.at("volumeMode").oneOfWhenPresent("Block", "Filesystem");
        Check source = spec.at("dataSource");
        Check reference = spec.at("dataSourceRef");
        reference(source);
        reference(reference);
        reference.at("namespace").named(Names::dns1123Label);
        boolean foreign = !reference.at("namespace").empty();
        boolean differ = source.present() && reference.present()
                && !TreeComparison.same(source.value(), reference.value());
        if (source.present() && foreign || differ) {
            spec.fresh().invalid(foreign
                    ? "dataSource may not be specified when dataSourceRef.namespace is specified"
                    : "dataSource must match dataSourceRef");
        }
    }

    private static void reference(Check reference) {
        if (!reference.present()) {
            return;
        }
        reference.at("name").required();
        reference.at("kind").required();
        if (reference.at("apiGroup").empty() && !reference.at("kind").is("PersistentVolumeClaim")) {
            reference.invalid("must be 'PersistentVolumeClaim' when referencing the default apiGroup");
        }
        reference.at("apiGroup").named(Names::dns1123Subdomain);
    }

    public static void accessModes(Check modes) {
        if (modes.empty()) {
            modes.required("at least 1 access mode is required");
        }
        boolean once = false;
        boolean others = false;
        for (int i = 0; i < modes.size(); i++) {
            String mode = modes.item(i).text();
            if (!ACCESS_MODES.contains(mode)) {
                // Upstream's error path has no list index.
                modes.fresh().add(FieldError.notSupported(modes.path(), mode, ACCESS_MODES));
            }
            once |= mode.equals("ReadWriteOncePod");
            others |= !mode.equals("ReadWriteOncePod") && ACCESS_MODES.contains(mode);
        }
        if (once && others) {
            modes.forbidden("may not use ReadWriteOncePod with other access modes");
        }
    }
}
