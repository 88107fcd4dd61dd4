package io.myriad.dist;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns Maven's CycloneDX list of dependencies into the bill of materials of a package: exactly the jars that are
 * shipped, with the hashes of the shipped files, and the Java runtime.
 *
 * <pre>
 * BillOfMaterials DEPENDENCIES LIBRARIES JDK BOM NOTICES
 * </pre>
 */
public final class BillOfMaterials {
    private static final Pattern CLASSIFIER = Pattern.compile("[?&]classifier=([^&]+)");
    private static final String RUNTIME = "java-runtime";

    private final ObjectNode document;
    private final SortedMap<Path, ObjectNode> libraries = new TreeMap<>();

    /**
     * Keeps the components whose jars are in a directory.
     *
     * @throws IOException if a jar is not among the components
     */
    BillOfMaterials(ObjectNode dependencies, Path directory) throws IOException {
        document = dependencies;
        Set<Path> unknown;
        try (Stream<Path> jars = Files.list(directory)) {
            unknown = jars.collect(Collectors.toCollection(TreeSet::new));
        }
        for (JsonNode component : document.withArray("components")) {
            Path jar = directory.resolve(fileName(component));
            if (unknown.remove(jar)) {
                libraries.put(jar, (ObjectNode) component);
            }
        }
        if (!unknown.isEmpty()) {
            throw new IOException("shipped, but missing from the bill of materials: " + unknown);
        }
        ArrayNode components = document.putArray("components");
        for (Map.Entry<Path, ObjectNode> library : libraries.entrySet()) {
            library.getValue().putArray("hashes").addObject().put("alg", "SHA-256").put("content",
                    sha256(library.getKey()));
            components.add(library.getValue());
        }
        removeDanglingReferences();
    }

    /** Writes the bill of materials and the notices. */
    public static void main(String... arguments) throws IOException {
        JsonMapper json = JsonMapper.shared();
        BillOfMaterials bill = new BillOfMaterials((ObjectNode) json.readTree(Path.of(arguments[0])),
                Path.of(arguments[1]));
        Properties release = new Properties();
        try (Reader in = Files.newBufferedReader(Path.of(arguments[2], "release"))) {
            release.load(in);
        }
        bill.addRuntime(release);
        json.writerWithDefaultPrettyPrinter().writeValue(Path.of(arguments[3]), bill.document());
        Files.writeString(Path.of(arguments[4]), Notices.of(bill.libraries));
    }

    ObjectNode document() {
        return document;
    }

    /** Adds the Java runtime that a JDK's file {@code release} describes. */
    void addRuntime(Properties release) {
        String version = release.getProperty("JAVA_VERSION", "").replace("\"", "");
        ObjectNode runtime = document.withArray("components").addObject().put("type", "platform")
                .put("bom-ref", RUNTIME).put("name", "openjdk").put("version", version)
                .put("publisher", release.getProperty("IMPLEMENTOR", "").replace("\"", ""))
                .put("purl", "pkg:generic/openjdk@" + version);
        runtime.putArray("licenses").addObject().put("expression", "GPL-2.0-only WITH Classpath-exception-2.0");
        for (JsonNode entry : document.withArray("dependencies")) {
            if (entry.path("ref").asString().equals(root())) {
                ((ObjectNode) entry).withArray("dependsOn").add(RUNTIME);
            }
        }
    }

    private String root() {
        return document.path("metadata").path("component").path("bom-ref").asString();
    }

    private void removeDanglingReferences() {
        Set<String> known = new HashSet<>(Set.of(root()));
        libraries.values().forEach(component -> known.add(component.path("bom-ref").asString()));
        ArrayNode graph = document.withArray("dependencies");
        graph.removeIf(entry -> !known.contains(entry.path("ref").asString()));
        for (JsonNode entry : graph) {
            ((ObjectNode) entry).withArray("dependsOn").removeIf(reference -> !known.contains(reference.asString()));
        }
    }

    private static String fileName(JsonNode component) {
        Matcher classifier = CLASSIFIER.matcher(component.path("purl").asString());
        return component.path("name").asString() + "-" + component.path("version").asString()
                + (classifier.find() ? "-" + classifier.group(1) : "") + ".jar";
    }

    private static String sha256(Path file) throws IOException {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
