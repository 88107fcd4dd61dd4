package io.myriad.api.schema;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.api.schema.FieldNameScanner.Finding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Checks the field names in the main code of all modules, since a misspelled one compiles and reads as absent. */
final class FieldNamesTest {
    private static final Path ROOT = Path.of("../..");
    private static final String ALLOWANCES = "other-field-names.txt";
    private static final Pattern MODULE = Pattern.compile("(?<=<module>)[^<]+");
    /** Files without a match are not parsed. */
    private static final Pattern ACCESSES_FIELDS = Pattern
            .compile("JsonNode|ObjectNode|ObjectView|FieldPath|\\.(path|at|has|putObject|putArray)\\(");

    @Test
    void everyFieldNameIsInTheSchemaTables() throws IOException {
        FieldNameScanner.Result result = FieldNameScanner.scanAll(mainSources());
        Set<String> allowed = allowances();

        assertThat(result.checked()).as("names checked").isGreaterThan(6_000);
        assertThat(result.findings().stream().filter(finding -> !allowed.contains(key(finding))).toList())
                .as("names that are misspelled, or belong to another format and are missing in " + ALLOWANCES)
                .isEmpty();
        result.findings().forEach(finding -> allowed.remove(key(finding)));
        assertThat(allowed).as("unused entries of " + ALLOWANCES).isEmpty();
    }

    private static String key(Finding finding) {
        return finding.className() + ": " + finding.name().replace(" ", "");
    }

    private static List<JavaFileObject> mainSources() throws IOException {
        List<JavaFileObject> sources = new ArrayList<>();
        for (MatchResult module : MODULE.matcher(Files.readString(ROOT.resolve("pom.xml"))).results().toList()) {
            Path directory = ROOT.resolve(module.group()).resolve("src/main/java");
            try (Stream<Path> files = Files.isDirectory(directory) ? Files.walk(directory) : Stream.empty()) {
                for (Path file : files.filter(path -> path.toString().endsWith(".java")).sorted().toList()) {
                    String text = Files.readString(file);
                    if (ACCESSES_FIELDS.matcher(text).find()) {
                        sources.add(FieldNameScanner.source(file.getFileName().toString().replace(".java", ""), text));
                    }
                }
            }
        }
        return sources;
    }

    private static Set<String> allowances() throws IOException {
        Set<String> allowed = new TreeSet<>();
        try (InputStream resource = FieldNamesTest.class.getResourceAsStream(ALLOWANCES)) {
            String previous = "";
            for (String line : new String(resource.readAllBytes(), UTF_8).lines().toList()) {
                if (!line.isEmpty() && !line.startsWith("#")) {
                    assertThat(previous).as("the reason above " + line).isNotEmpty();
                    String[] words = line.split(" ", -1);
                    Stream.of(words).skip(1).forEach(name -> allowed.add(words[0] + " " + name));
                }
                previous = line;
            }
        }
        return allowed;
    }

    private static List<String> rejectedIn(String statements) throws IOException {
        String text = "class Example { static final String TYPO = \"replicsa\"; void run(JsonNode node) { "
                + statements.replace('\'', '"') + " } }";
        return FieldNameScanner.scanAll(List.of(FieldNameScanner.source("Example", text))).findings().stream()
                .map(Finding::name).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            node.path('spce');                                                             | spce
            node.path('spec').path('replicsa');                                            | replicsa
            node.path('metadata').path('replicas');                                        | replicas
            node.path('spec').path('containers').path('image');                            | image
            node.path('spec').path(TYPO);                                                  | replicsa
            node.at('metadata', 'phase');                                                   | phase
            node.at('/spec/containers/0/nodeName');                                        | nodeName
            node.get('replicsa');                                                          | replicsa
            node.path('metadata').has('deletedTimestamp');                                 | deletedTimestamp
            node.putObject('metadata').put('name', 'a').put('phase', 'b');                 | phase
            JsonNode meta = node.path('metadata'); meta.path('phase');                     | phase
            for (JsonNode one : node.path('tolerations')) { one.path('name'); }            | name
            node.path('tolerations').valueStream().anyMatch(one -> one.has('name'));       | name
            check.at('spec').at('containers').items(one -> one.at('replicas').min(0));     | replicas
            FieldPath.of(type, 'metadata', 'phase');                                       | phase
            """)
    void findsAWrongName(String statements, String name) throws IOException {
        assertThat(rejectedIn(statements)).containsExactly(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.path('spec').path('containers').path(0).path('image');",
            "node.path('metadata').path('labels').path('anything');", "labels.path('example.com/key');",
            "map.get('anything');", "node.path('spec').path(computed).path('name');"})
    void acceptsFieldsAndMapKeys(String statements) throws IOException {
        assertThat(rejectedIn(statements)).isEmpty();
    }
}
