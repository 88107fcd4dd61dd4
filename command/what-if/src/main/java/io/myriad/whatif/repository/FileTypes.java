package io.myriad.whatif.repository;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

import io.myriad.api.schema.Schema;
import io.myriad.importer.copy.Key;

/** Tells from a file alone whether it may describe objects. In doubt it does, so that a faulty manifest is not skipped. */
final class FileTypes {
    private static final Pattern MANIFEST_NAME = Pattern.compile("(?s).*\\.(ya?ml|jsonl?)");
    private static final Pattern TEMPLATE_NAME = Pattern
            .compile("(?is).*\\.((ya?ml|jsonl?)([._-].*)?|tpl|tmpl|template|gotmpl|j2|jinja2?|erb|envsubst)");
    private static final Pattern PROGRAM_NAME = Pattern
            .compile("(?s).*\\.(jsonnet|libsonnet|cue)|helmfile.*\\.ya?ml.*");
    private static final Pattern VALUES_PATH = Pattern
            .compile("(?is)(.*/)?(values/.*|([^/]*[._-])?values([._-][^/]*)?)\\.ya?ml(\\.gotmpl)?");
    private static final Pattern IDENTIFYING_KEY = Pattern.compile("(?i)\\b(apiVersion|kind|metadata)\\W{0,2}:");
    /** The API groups of tools whose configuration files look like objects. */
    private static final Pattern TOOL = Pattern
            .compile("(skaffold|backstage\\.io|k3d\\.io|kind\\.x-k8s\\.io|eksctl\\.io"
                    + "|config\\.myriad\\.io|(\\w+\\.)?config\\.k8s\\.io|(kubeadm|audit)\\.k8s\\.io|kpt\\.dev|kuttl\\.dev"
                    + "|(chainsaw|cli)\\.kyverno\\.io)/.*");

    private FileTypes() {}

    /** Whether kubectl would read a file of a directory. */
    static boolean hasManifestExtension(Path file) {
        return MANIFEST_NAME.matcher(Tree.name(file)).matches();
    }

    /** Whether a file has objects for a cluster, or seems to be a faulty manifest or the template of one. */
    static boolean isManifest(Path file) {
        if (!TEMPLATE_NAME.matcher(Tree.name(file)).matches()) {
            return false;
        }
        if (IDENTIFYING_KEY.matcher(Tree.text(file)).results().map(key -> key.group(1)).distinct().limit(2)
                .count() < 2) {
            return false;
        }
        List<JsonNode> documents = Tree.documents(file);
        return documents.isEmpty() || documents.stream().anyMatch(FileTypes::isObject);
    }

    private static boolean isObject(JsonNode document) {
        if (!document.isObject()) {
            return document.isString();
        }
        if (TOOL.matcher(document.path("apiVersion").stringValue("")).matches()) {
            return false;
        }
        Set<String> keys = document.propertyNames().stream()
                .map(key -> key.replaceAll("\\W", "").toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
        // Without metadata, it may as well be the configuration of a program, such as Chart.yaml.
        if (keys.contains("kind") && keys.contains("apiversion")) {
            return keys.contains("metadata") || keys.contains("spec") || keys.contains("items")
                    || Schema.builtin().kind(Key.kindOf(document)) != null;
        }
        return keys.contains("metadata") && (keys.contains("kind") || keys.contains("apiversion"));
    }

    /** Whether a file is a program for a tool that generates manifests. */
    static boolean isGenerator(Path file) {
        return PROGRAM_NAME.matcher(Tree.name(file)).matches();
    }

    /** Whether a relative path is named like a file of values for a chart. */
    static boolean isNamedLikeValues(Path relative) {
        return VALUES_PATH.matcher(relative.toString()).matches();
    }
}
