package io.myriad.apiserver.custom;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.kind.validation.ClientConfigValidation;

/**
 * A decoded CustomResourceDefinition. Immutable as long as the underlying object is not modified.
 *
 * @param object the object
 */
record Definition(ObjectNode object) {
    static final GroupVersionResource RESOURCE = new GroupVersionResource("apiextensions.k8s.io", "v1",
            "customresourcedefinitions");
    static final String ESTABLISHED = "Established";
    static final String NAMES_ACCEPTED = "NamesAccepted";
    static final String TERMINATING = "Terminating";
    static final String CLEANUP_FINALIZER = "customresourcecleanup.apiextensions.k8s.io";

    /**
     * One version of the CRD.
     *
     * @param node the element of {@code spec.versions}
     */
    record Version(JsonNode node) {
        String name() {
            return node.path("name").stringValue("");
        }

        boolean served() {
            return node.path("served").booleanValue(false);
        }

        boolean storage() {
            return node.path("storage").booleanValue(false);
        }

        /** Returns the version's {@code openAPIV3Schema}, or a missing node. */
        JsonNode schema() {
            return node.path("schema").path("openAPIV3Schema");
        }

        boolean hasStatus() {
            return node.path("subresources").path("status").isObject();
        }

        /** Returns the scale subresource, or a missing node. */
        JsonNode scale() {
            return node.path("subresources").path("scale");
        }

        JsonNode printerColumns() {
            return node.path("additionalPrinterColumns");
        }

        /** Returns the JSON paths of the selectable fields, without the leading dot. */
        List<String> selectableFields() {
            return node.path("selectableFields").valueStream()
                    .map(field -> field.path("jsonPath").stringValue("").replaceFirst("^\\.", "")).toList();
        }

        boolean deprecated() {
            return node.path("deprecated").booleanValue(false);
        }

        /** Returns the custom deprecation warning, or empty for the default one. */
        String deprecationWarning() {
            return node.path("deprecationWarning").stringValue("");
        }
    }

    private JsonNode spec() {
        return object.path("spec");
    }

    String name() {
        return object.path("metadata").path("name").stringValue("");
    }

    String uid() {
        return object.path("metadata").path("uid").stringValue("");
    }

    String group() {
        return spec().path("group").stringValue("");
    }

    boolean namespaced() {
        return spec().path("scope").stringValue("").equals("Namespaced");
    }

    boolean preservesUnknownFields() {
        return spec().path("preserveUnknownFields").booleanValue(false);
    }

    boolean isDeleting() { return object.path("metadata").hasNonNull("deletionTimestamp"); }

    boolean hasCleanupFinalizer() {
        return object.path("metadata").path("finalizers").valueStream()
                .anyMatch(finalizer -> finalizer.stringValue("").equals(CLEANUP_FINALIZER));
    }

    /** Returns the requested names, {@code spec.names}. */
    JsonNode names() {
        return spec().path("names");
    }

    JsonNode acceptedNames() {
        return object.path("status").path("acceptedNames");
    }

    JsonNode conversion() {
        return spec().path("conversion");
    }

    /** Whether the conversion webhook's {@code caBundle} is valid or absent. */
    boolean hasBundle() {
        return ClientConfigValidation.isBundle(conversion().path("webhook").path("clientConfig"));
    }

    boolean convertsByWebhook() {
        return conversion().path("strategy").stringValue("").equals("Webhook");
    }

    List<Version> versions() {
        return spec().path("versions").valueStream().map(Version::new).toList();
    }

    @Nullable
    Version storageVersion() {
        return versions().stream().filter(Version::storage).findFirst().orElse(null);
    }

    String plural() {
        return acceptedNames().path("plural").stringValue("");
    }

    String kind() {
        return acceptedNames().path("kind").stringValue("");
    }

    GroupVersionKind kindIn(String version) {
        return new GroupVersionKind(group(), version, kind());
    }

    GroupVersionResource resourceIn(String version) {
        return new GroupVersionResource(group(), version, plural());
    }

    /** Returns the condition of this type, or a missing node. */
    JsonNode condition(String type) {
        for (JsonNode condition : object.path("status").path("conditions")) {
            if (condition.path("type").stringValue("").equals(type)) {
                return condition;
            }
        }
        return MissingNode.getInstance();
    }

    boolean isTrue(String conditionType) {
        return condition(conditionType).path("status").stringValue("").equals("True");
    }

    /** Whether the two CRDs are equal in everything that affects serving. */
    boolean servesSameAs(Definition other) {
        return Objects.equals(uid(), other.uid()) && spec().equals(other.spec())
                && acceptedNames().equals(other.acceptedNames()) && isDeleting() == other.isDeleting()
                && isTrue(TERMINATING) == other.isTrue(TERMINATING)
                && isTrue(ESTABLISHED) == other.isTrue(ESTABLISHED);
    }
}
