package io.myriad.throwaway;

import java.util.List;
import java.util.Locale;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;

/**
 * The namespaces of tests.
 *
 * @param withServiceAccount whether a controller creates the ServiceAccount {@code default}, which pods then need
 */
public record Namespaces(ApiClient client, boolean withServiceAccount) {
    public static final String DEFAULT = "default";
    private static final String LABEL = "myriad.io/test";
    private static final int MAX_PREFIX_LENGTH = 40;
    private static final ApiPath PATH = ApiPath.of(Resources.NAMESPACES);

    public static String orDefault(String namespace) {
        return namespace.isEmpty() ? DEFAULT : namespace;
    }

    /** Converts any text, such as the name of a test method, to the start of a DNS label. */
    public static String generateName(String text) {
        String words = text.replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "-").toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        String prefix = words.substring(0, Math.min(words.length(), MAX_PREFIX_LENGTH)).replaceAll("^-|-$", "");
        return (prefix.isEmpty() ? "test" : prefix) + "-";
    }

    public String create(String prefix) {
        ObjectNode namespace = Manifest.newObject("v1", "Namespace", "");
        namespace.withObjectProperty("metadata").put("generateName", generateName(prefix)).putObject("labels")
                .put(LABEL, "true");
        String name = ApiObject.of(client.create(PATH, namespace)).name();
        awaitUsable(name);
        return name;
    }

    public void awaitUsable(String name) {
        ApiPath account = ApiPath.of(Resources.SERVICE_ACCOUNTS).in(name).named(DEFAULT);
        Await.until("the namespace " + name + " has no ServiceAccount",
                () -> !withServiceAccount || client.find(account) != null);
    }

    public void delete(String name) {
        Installer.unlessDeleted(() -> client.delete(PATH.named(name), DeleteOptions.DEFAULT));
    }

    /** Returns the active namespaces that were created or changed after a test's, other than those of tests. */
    public List<String> createdByClientsAfter(String name) {
        ObjectNode own = client.find(PATH.named(name));
        long since = own == null ? Long.MAX_VALUE : Long.parseLong(ApiObject.of(own).resourceVersion());
        return client.list(PATH, new Selection("!" + LABEL, "status.phase=Active", true), 0, "").items().stream()
                .filter(other -> Long.parseLong(other.resourceVersion()) > since).map(ApiObject::name).toList();
    }
}
