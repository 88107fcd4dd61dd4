package io.myriad.dist;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the third-party notices of a package: each library with its declared licences and the texts in its jar. */
final class Notices {
    private static final String OWN_GROUP = "io.myriad";
    private static final String HEADER = """
            Third-party notices

            This package contains a Java runtime, whose licences and notices are in libexec/runtime/legal, and the
            libraries below. Each is listed with the licences that its POM declares, and with the numbers of the licence
            and notice files in its jar, whose texts follow the list. The jars are stored uncompressed and unsigned.

            """;

    private Notices() {}

    /** Returns the text for the given jars and their CycloneDX components. Identical texts are printed once. */
    static String of(Map<Path, ObjectNode> libraries) throws IOException {
        StringBuilder notices = new StringBuilder(HEADER);
        Map<String, Integer> numbers = new LinkedHashMap<>();
        for (Map.Entry<Path, ObjectNode> library : libraries.entrySet()) {
            JsonNode component = library.getValue();
            if (component.path("group").asString().equals(OWN_GROUP)) {
                continue;
            }
            notices.append(component.path("group").asString()).append(':').append(library.getKey().getFileName())
                    .append('\n');
            for (JsonNode choice : component.path("licenses")) {
                notices.append("    Licence: ").append(licence(choice)).append('\n');
            }
            for (String text : Jars.legalTexts(library.getKey())) {
                numbers.putIfAbsent(text, numbers.size() + 1);
                notices.append("    Text ").append(numbers.get(text)).append('\n');
            }
        }
        numbers.forEach((text, number) -> notices.append("\n===== Text ").append(number).append(" =====\n\n")
                .append(text).append('\n'));
        return notices.toString();
    }

    private static String licence(JsonNode choice) {
        JsonNode licence = choice.path("license");
        String name = licence.path("id").asString(licence.path("name").asString(choice.path("expression").asString()));
        return (name + " " + licence.path("url").asString()).strip();
    }
}
