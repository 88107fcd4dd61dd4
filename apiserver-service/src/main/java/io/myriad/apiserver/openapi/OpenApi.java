package io.myriad.apiserver.openapi;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.patch.MergePatch;
import io.myriad.api.schema.Descriptions;
import io.myriad.api.schema.History;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.OperationTable;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;

/**
 * The OpenAPI documents of the built-in API: one v3 document per group and version, and one v2 document for
 * everything. Each is generated on its first request and cached. ETags are derived from the content that a document
 * describes rather than from its bytes, so the index of all documents can be served without generating them.
 */
public final class OpenApi {
    /**
     * An encoded OpenAPI document.
     *
     * @param content the JSON or protobuf bytes; must not be modified
     * @param etag the ETag, without quotes
     */
    public record Document(byte[] content, String etag) {}

    private static final String TITLE = "Kubernetes";
    /** Part of every ETag. Increment it when the output for an unchanged API changes, because clients cache by ETag. */
    private static final int EDITION = 2;
    private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1.";
    /** The documents of paths that belong to no API group. */
    private static final List<String> DISCOVERY = List.of(".well-known/openid-configuration", "api", "apis",
            "openid/v1/jwks", "version");

    private final Schema schema;
    private final Collection<Resource> served;
    private final String version;
    private final Map<String, Document> documents = new ConcurrentHashMap<>();
    private final Map<String, List<GroupVersionKind>> kindsOfTypes = new HashMap<>();
    private final List<CustomDocument> custom;
    private final Map<String, CustomDocument> customTypes = new HashMap<>();

    /**
     * @param schema the schema tables
     * @param served the served resources
     * @param version the Kubernetes version, such as {@code v1.37.2}
     */
    public OpenApi(Schema schema, Collection<Resource> served, String version) {
        this(schema, served, version, List.of());
    }

    /** @param custom the documents of custom resources, each of which is also in {@code served} */
    OpenApi(Schema schema, Collection<Resource> served, String version, Collection<CustomDocument> custom) {
        for (CustomDocument document : custom) {
            customTypes.put(document.typeName(), document);
            customTypes.put(document.listTypeName(), document);
        }
        this.custom = List.copyOf(custom);
        this.schema = schema;
        this.served = List.copyOf(served);
        this.version = version;
        for (GroupVersionKind kind : schema.kinds()) {
            addKind(kind, Objects.requireNonNull(schema.kind(kind)));
        }
        for (CustomDocument document : custom) {
            addKind(document.resource().kind(), document.resource().type());
        }
        kindsOfTypes.values().forEach(kinds -> kinds.sort(Comparator.comparing(GroupVersionKind::group)
                .thenComparing(GroupVersionKind::version).thenComparing(GroupVersionKind::kind)));
    }

    private void addKind(GroupVersionKind kind, ObjectType type) {
        kindsOfTypes.computeIfAbsent(type.name(), ignored -> new ArrayList<>()).add(kind);
    }

    /** Returns the index of v3 documents: {@code {"paths": {"api/v1": {"serverRelativeURL": ...}}}}. */
    public Document index() {
        return documents.computeIfAbsent("", ignored -> {
            ObjectNode index = JsonNodes.FACTORY.objectNode();
            ObjectNode paths = index.putObject("paths");
            for (String path : documentPaths()) {
                paths.putObject(path).put("serverRelativeURL", "/openapi/v3/" + path + "?hash=" + etag("v3", path));
            }
            return new Document(bytes(index), etag("v3", "index"));
        });
    }

    /**
     * Returns the v3 document of a group version.
     *
     * @param path {@code api/v1} or {@code apis/GROUP/VERSION}
     * @return null if it is not served
     */
    public @Nullable Document v3(String path) {
        if (!documentPaths().contains(path)) {
            return null;
        }
        return documents.computeIfAbsent(path, ignored -> new Document(bytes(writeV3(path)), etag("v3", path)));
    }

    /** Like {@link #v3}, in gnostic's protobuf encoding. Both encodings have the same ETag, as upstream. */
    public @Nullable Document v3Protobuf(String path) {
        Document json = v3(path);
        return json == null
                ? null
                : documents.computeIfAbsent("protobuf " + path, ignored -> new Document(
                        ProtobufDocumentV3.write(JsonMapper.shared().readTree(json.content())), json.etag()));
    }

    /** Returns the v2 document of all resources. */
    public Document v2() {
        return documents.computeIfAbsent("v2", ignored -> new Document(bytes(writeV2()), etag("v2", "all")));
    }

    /** Returns the v2 document of all resources in gnostic's protobuf encoding. */
    public Document v2Protobuf() {
        return documents.computeIfAbsent("v2 protobuf",
                ignored -> new Document(ProtobufDocument.write(writeV2()), etag("v2", "protobuf")));
    }

    private static byte[] bytes(JsonNode node) {
        return JsonMapper.shared().writeValueAsBytes(node);
    }

    /** Returns the paths of all v3 documents: one per group version, and the discovery paths. */
    List<String> documentPaths() {
        TreeSet<String> paths = new TreeSet<>();
        if (custom.isEmpty()) {
            paths.addAll(DISCOVERY);
        }
        for (Resource resource : served) {
            paths.add(path(resource));
            if (custom.isEmpty() && !resource.name().group().isEmpty()) {
                paths.add("apis/" + resource.name().group());
            }
        }
        return List.copyOf(paths);
    }

    private static String path(Resource resource) {
        String group = resource.name().group();
        return group.isEmpty() ? "api/" + resource.name().version() : "apis/" + resource.name().apiVersion();
    }

    private String etag(String dialect, String what) {
        try {
            StringBuilder described = new StringBuilder(version).append(EDITION).append(dialect).append(what);
            served.forEach(resource -> described.append(resource.name()));
            custom.forEach(document -> described.append(document.identity()));
            byte[] digest = MessageDigest.getInstance("SHA-512")
                    .digest(described.toString().getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().withUpperCase().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private ObjectType type(String name) {
        CustomDocument document = customTypes.get(name);
        return document == null ? schema.type(name) : document.type(name);
    }

    private ObjectNode writeV3(String path) {
        ObjectNode document = JsonNodes.FACTORY.objectNode().put("openapi", "3.0.0");
        document.set("info", info());
        JsonNode table = table();
        Descriptions descriptions = Descriptions.read();
        SchemaWriter schemas = new SchemaWriter(SchemaWriter.Dialect.V3, kindsIn(path), customTypes,
                table.path("extensions"), descriptions);
        document.set("paths", paths(table, List.of(path),
                new PathWriter(SchemaWriter.Dialect.V3, table, schemas, this::type, descriptions)));
        ObjectNode components = document.putObject("components");
        components.set("schemas", schemas.definitions());
        components.set("securitySchemes", bearerToken());
        return document;
    }

    /**
     * Returns the kinds of each type for one document, in which types shared by all groups get that group's version.
     */
    private Map<String, List<GroupVersionKind>> kindsIn(String path) {
        String apiVersion = path.substring(path.indexOf('/') + 1);
        Map<String, List<GroupVersionKind>> result = new HashMap<>(kindsOfTypes);
        result.replaceAll((type, kinds) -> type.startsWith(META)
                ? kinds.stream()
                        .filter(kind -> kind.group().isEmpty() || kind.apiVersion().equals(apiVersion)).toList()
                : kinds);
        return result;
    }

    private ObjectNode writeV2() {
        ObjectNode document = JsonNodes.FACTORY.objectNode().put("swagger", "2.0");
        document.set("info", info());
        JsonNode table = table();
        Descriptions descriptions = Descriptions.read();
        SchemaWriter schemas = new SchemaWriter(SchemaWriter.Dialect.V2, kindsOfTypes, customTypes,
                table.path("extensions"), descriptions);
        document.set("paths", paths(table, documentPaths(),
                new PathWriter(SchemaWriter.Dialect.V2, table, schemas, this::type, descriptions)));
        document.set("definitions", schemas.definitions());
        document.putObject("parameters");
        document.set("securityDefinitions", bearerToken());
        document.putArray("security").addObject().putArray("BearerToken");
        return document;
    }

    /** Returns the {@code info} section. Its version omits the patch release, which does not change the API. */
    private ObjectNode info() {
        String[] numbers = version.substring(1).split("\\.", -1);
        return JsonNodes.FACTORY.objectNode().put("title", TITLE).put("version",
                numbers[0] + "." + numbers[1]);
    }

    private static ObjectNode bearerToken() {
        ObjectNode schemes = JsonNodes.FACTORY.objectNode();
        schemes.putObject("BearerToken").put("type", "apiKey").put("name", "authorization").put("in", "header");
        return schemes;
    }

    private JsonNode table() {
        JsonNode table = History.patches(schema.version(), "operations").stream().reduce(OperationTable.read(),
                MergePatch::apply);
        custom.forEach(document -> document.addOperations((ObjectNode) table));
        return table;
    }

    /** Returns the {@code paths} section for these documents: resource paths and discovery paths. */
    private ObjectNode paths(JsonNode table, List<String> documentPaths, PathWriter writer) {
        Map<String, ObjectNode> result = new TreeMap<>();
        for (Resource resource : served) {
            if (documentPaths.contains(path(resource))) {
                List<String> tables = new ArrayList<>(List.of(resource.name().toString().replace(' ', '/')));
                resource.subresources().forEach(below -> tables.add(tables.getFirst() + "/" + below.name()));
                for (String name : tables) {
                    table.path("operations").path(name).forEachEntry(
                            (path, methods) -> result.put(path, writer.write(path, methods, resource)));
                }
            }
        }
        for (String documentPath : documentPaths) {
            String path = "/" + documentPath + "/";
            JsonNode methods = table.path("other").path(path);
            if (methods.isObject()) {
                result.put(path, writer.write(path, methods, null));
            }
        }
        ObjectNode node = JsonNodes.FACTORY.objectNode();
        result.forEach(node::set);
        return node;
    }
}
