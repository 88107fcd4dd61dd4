package io.myriad.whatif.repository;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Kustomization;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.manifest.Jobs;
import io.myriad.whatif.manifest.Sops;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Reads what a Kustomization or HelmRelease of Flux installs. */
record Flux(Manifest object, Lookup lookup) {
    /** The name of the source that Flux was bootstrapped from. */
    private static final String BOOTSTRAP = "flux-system";
    private static final String SOURCES = "source.toolkit.fluxcd.io";
    private static final int RELEASE_LENGTH_MAX = 53;

    /** Returns the fields of a source that decide its content; empty for any other object. */
    static String origin(Manifest source) {
        JsonNode spec = source.object().path("spec");
        return source.type().group().equals(SOURCES)
                ? Stream.of("url", "ref", "endpoint", "bucketName", "chart", "version").map(spec::path)
                        .filter(value -> !value.isMissingNode()).map(JsonNode::toString)
                        .collect(Collectors.joining(" "))
                : "";
    }

    private JsonNode spec() {
        return object.object().path("spec");
    }

    Link kustomization() {
        JsonNode spec = spec();
        Optional<Manifest> source = lookup.find(object, spec.path("sourceRef"));
        String path = spec.path("path").stringValue(".");
        Optional<Path> found = lookup.directory(path).filter(_ -> isThisRepository(spec.path("sourceRef"), source));
        Substitution substitution = substitution(spec.path("postBuild"));
        if (found.isEmpty()) {
            return opaque("its path " + path + " is not in this repository", source, String.valueOf(substitution));
        }
        Path directory = found.get();
        ObjectNode fields = spec.asObject().deepCopy().retain("patches", "images", "namePrefix", "nameSuffix",
                "patchesStrategicMerge", "patchesJson6902");
        String namespace = spec.path("targetNamespace").stringValue("");
        if (!namespace.isEmpty()) {
            fields.put("namespace", namespace);
        }
        ObjectNode metadata = spec.path("commonMetadata") instanceof ObjectNode common
                ? common.deepCopy()
                : JsonNodes.FACTORY.objectNode();
        if (spec.path("force").asBoolean(false)) {
            metadata.withObjectProperty("annotations").put(Jobs.FLUX_FORCE, "enabled");
        }
        List<Path> components = spec.path("components").valueStream()
                .flatMap(entry -> lookup.path(directory, entry.stringValue("")).stream())
                .filter(one -> Files.exists(one) || !spec.path("ignoreMissingComponents").asBoolean(false)).toList();
        return link(new Recipe.Overlay(directory, resources(directory), components, fields, metadata, substitution),
                namespace, source);
    }

    private boolean isThisRepository(JsonNode reference, Optional<Manifest> source) {
        boolean isGit = reference.path("kind").stringValue("").equals("GitRepository");
        if (isGit && source.isPresent()) {
            return lookup.isThisRepository(source.get().object().path("spec").path("url").stringValue(""));
        }
        return isGit || reference.path("name").stringValue("").equals(BOOTSTRAP);
    }

    /** Without a kustomization, Flux takes all manifests and the topmost kustomizations of the subdirectories. */
    private List<Path> resources(Path directory) {
        return lookup.tree().files(directory).stream()
                .flatMap(file -> Stream.iterate(Tree.parent(file), one -> one.startsWith(directory), Tree::parent)
                        .limit(directory.relativize(file).getNameCount())
                        .filter(one -> Kustomization.file(one).isPresent()).reduce((_, higher) -> higher)
                        .or(() -> Optional.of(file)
                                .filter(_ -> Tree.name(file).matches(".*\\.ya?ml") && FileTypes.isManifest(file)))
                        .stream())
                .distinct().toList();
    }

    private @Nullable Substitution substitution(JsonNode postBuild) {
        SortedMap<String, String> values = new TreeMap<>();
        SortedMap<String, String> encrypted = new TreeMap<>();
        boolean complete = true;
        for (JsonNode reference : postBuild.path("substituteFrom")) {
            Optional<Manifest> source = lookup.find(object, reference);
            complete &= source.isPresent();
            source.ifPresent(one -> {
                Map<String, String> data = data(one);
                encrypted.keySet().removeAll(data.keySet());
                (Sops.isEncrypted(one) ? encrypted : values).putAll(data);
            });
        }
        postBuild.path("substitute").forEachEntry((name, value) -> {
            encrypted.remove(name);
            values.put(name, value.asString(""));
        });
        return values.isEmpty() && encrypted.isEmpty() && complete
                ? null
                : new Substitution(values, encrypted, complete);
    }

    /** Returns the entries of a ConfigMap or Secret. */
    private static Map<String, String> data(Manifest source) {
        Map<String, String> data = new TreeMap<>();
        boolean encoded = source.kind().equals("Secret") && !Sops.isEncrypted(source);
        source.object().path("data")
                .forEachEntry((key, value) -> data.put(key, encoded ? decode(value.asString("")) : value.asString("")));
        source.object().path("stringData").forEachEntry((key, value) -> data.put(key, value.asString("")));
        return data;
    }

    private static String decode(String base64) {
        try {
            return new String(Base64.getMimeDecoder().decode(base64), UTF_8);
        } catch (IllegalArgumentException e) {
            return base64; // The API server refuses the Secret, which is reported where it is applied.
        }
    }

    Link release() {
        JsonNode spec = spec();
        JsonNode template = spec.path("chart").path("spec");
        JsonNode reference = spec.has("chartRef") ? spec.path("chartRef") : template.path("sourceRef");
        Optional<Manifest> source = lookup.find(object, reference);
        List<String> documents = new ArrayList<>();
        List<String> flags = new ArrayList<>();
        spec.path("valuesFrom").forEach(values -> addValues(values, documents, flags));
        if (spec.path("values").isObject()) {
            documents.add(spec.path("values").toString());
        }
        Optional<Recipe.Location> chart = chart(template, reference, source);
        List<Path> files = Stream
                .concat(template.path("valuesFiles").valueStream(), Stream.of(template.path("valuesFile")))
                .filter(JsonNode::isString).flatMap(file -> lookup.path(lookup.tree().root(), file.asString()).stream())
                .filter(file -> Files.exists(file) || !template.path("ignoreMissingValuesFiles").asBoolean(false))
                .toList();
        if (chart.isEmpty()) {
            return opaque("its chart is neither in this repository nor in a chart repository that the files define",
                    source, documents + " " + flags);
        }
        if (!spec.path("postRenderers").isEmpty() || (chart.get() instanceof Recipe.Remote && !files.isEmpty())) {
            return opaque(spec.path("postRenderers").isEmpty()
                    ? "it has valuesFiles in a chart of a chart repository"
                    : "its postRenderers are not run", source, documents + " " + flags,
                    chart.get() instanceof Recipe.Local(Path path)
                            ? Stream.concat(Stream.of(path), files.stream()).toArray(Path[]::new)
                            : new Path[0]);
        }
        String target = spec.path("targetNamespace").stringValue("");
        String release = (target.isEmpty() ? "" : target + "-") + object.name();
        return link(new Recipe.Release(chart.get(), Recipe.Use.INSTALL,
                spec.path("releaseName")
                        .stringValue(release.substring(0, Math.min(release.length(), RELEASE_LENGTH_MAX))),
                files, documents, flags), target.isEmpty() ? object.namespace() : target, source);
    }

    private void addValues(JsonNode reference, List<String> documents, List<String> flags) {
        Optional<String> text = lookup.find(object, reference).filter(one -> !Sops.isEncrypted(one))
                .map(one -> data(one).get(reference.path("valuesKey").stringValue("values.yaml")));
        String target = reference.path("targetPath").stringValue("");
        if (text.isEmpty()) {
            lookup.miss(reference);
        }
        if (!target.isEmpty()) {
            flags.add("--set=" + target + "=" + text.orElse("placeholder"));
        } else {
            text.ifPresent(documents::add);
        }
    }

    private Optional<Recipe.Location> chart(JsonNode template, JsonNode reference, Optional<Manifest> source) {
        String name = template.path("chart").stringValue("");
        return switch (reference.path("kind").stringValue("")) {
            case "GitRepository" -> lookup.path(lookup.tree().root(), name)
                    .filter(path -> isThisRepository(reference, source) && Chart.isOne(path)).map(Recipe.Local::new);
            case "HelmRepository" -> source.map(one -> one.object().path("spec")).map(spec -> Recipe.Remote
                    .of(spec.path("url").stringValue(""), name, template.path("version").asString("")));
            case "OCIRepository" -> source.map(one -> one.object().path("spec")).map(spec -> {
                JsonNode ref = spec.path("ref");
                return Recipe.Remote.of(
                        spec.path("url").stringValue("")
                                + (ref.has("digest") ? "@" + ref.path("digest").asString("") : ""),
                        "", ref.has("digest") ? "" : ref.path("semver").asString(ref.path("tag").asString("")));
            });
            default -> Optional.empty();
        };
    }

    private Link opaque(String reason, Optional<Manifest> source, String values, Path... paths) {
        JsonNode settings = spec() instanceof ObjectNode spec
                ? spec.deepCopy().without(List.of("interval", "retryInterval", "timeout", "dependsOn", "wait"))
                : spec();
        return link(new Recipe.Opaque(reason, settings + values, List.of(paths)), "", source);
    }

    private Link link(Recipe recipe, String namespace, Optional<Manifest> source) {
        return new Link(object, Link.name(object), recipe, namespace.isEmpty() ? "default" : namespace,
                source.map(Flux::origin).orElse(""), true, lookup);
    }
}
