package io.myriad.dist;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class AssembleTest {
    private static final String DEPENDENCIES = """
            {"metadata": {"component": {"bom-ref": "root"}},
             "components": [
              {"bom-ref": "app", "group": "io.myriad", "name": "app", "version": "1", "purl": "pkg:maven/io.myriad/app@1"},
              {"bom-ref": "signed", "group": "org.example", "name": "signed", "version": "2", "purl": "pkg:maven/s@2",
               "licenses": [{"license": {"id": "MIT"}}]},
              {"bom-ref": "here", "group": "org.example", "name": "tls", "version": "3",
               "purl": "pkg:maven/tls@3?classifier=linux-x86_64&type=jar", "licenses": [{"expression": "A OR B"}]},
              {"bom-ref": "elsewhere", "group": "org.example", "name": "tls", "version": "3",
               "purl": "pkg:maven/tls@3?classifier=osx-aarch_64&type=jar"}],
             "dependencies": [{"ref": "root", "dependsOn": ["app"]}, {"ref": "app", "dependsOn": ["here", "elsewhere"]},
              {"ref": "elsewhere"}]}""";

    @TempDir
    Path directory;

    @Test
    void aProgramsJarLoadsItsLibrariesFromWhereverTheBuildIsMoved() throws IOException {
        Path moved = Files.move(assemble(), directory.resolve("with spaces"));
        Uncompress.main(moved.resolve("lib").toString());

        assertThat(moved.resolve("lib").toFile().list()).containsExactlyInAnyOrder("app-1.jar", "signed-2.jar",
                "tls-3-linux-x86_64.jar");
        try (URLClassLoader loader = new URLClassLoader(new URL[]{moved.resolve("app.jar").toUri().toURL()}, null)) {
            assertThat(loader.getResourceAsStream("org/example/License.class")).hasContent("text of License.class");
            assertThat(loader.getResource("META-INF/KEY.SF")).isNull();
        }
    }

    @Test
    void theBillOfMaterialsAndTheNoticesDescribeExactlyWhatIsShipped() throws IOException {
        Path libraries = assemble().resolve("lib");
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"25.0.3\"\n");

        BillOfMaterials.main(Files.writeString(directory.resolve("in.json"), DEPENDENCIES).toString(),
                libraries.toString(), directory.toString(), directory.resolve("bom.json").toString(),
                directory.resolve("notices").toString());

        var bill = JsonMapper.shared().readTree(directory.resolve("bom.json"));
        assertThat(bill.path("components").findValuesAsString("bom-ref")).containsExactly("app", "signed", "here",
                "java-runtime");
        assertThat(bill.path("dependencies").toString()).contains("[\"app\",\"java-runtime\"]")
                .doesNotContain("elsewhere");
        assertThat(directory.resolve("notices")).content()
                .contains("org.example:signed-2.jar\n    Licence: MIT\n    Text 1\n",
                        "org.example:tls-3-linux-x86_64.jar\n    Licence: A OR B\n    Text 1\n")
                .containsOnlyOnce("text of LICENSE.txt").doesNotContain("app-1", "text of License.class");

        Files.createFile(libraries.resolve("unknown.jar"));
        assertThatThrownBy(
                () -> new BillOfMaterials((ObjectNode) JsonMapper.shared().readTree(DEPENDENCIES), libraries))
                .hasMessageContaining("unknown.jar");
    }

    @Test
    void knowsNettysNamesOfPlatforms() {
        assertThat(Assemble.platform("Linux", "aarch64")).isEqualTo("linux-aarch_64");
        assertThat(Assemble.platform("Mac OS X", "x86_64")).isEqualTo("osx-x86_64");
    }

    private Path assemble() throws IOException {
        Files.writeString(directory.resolve("classpath"), String.join(File.pathSeparator,
                jar("signed-2.jar", "META-INF/KEY.SF", "META-INF/LICENSE.txt", "org/example/License.class").toString(),
                jar("tls-3-linux-x86_64.jar", "LICENSE.txt").toString(), jar("tls-3-osx-aarch_64.jar").toString()));
        Assemble assemble = new Assemble(directory.resolve("build"), Assemble.platform("Linux", "amd64"));
        assemble.clear();
        assemble.add("app", jar("app-1.jar"));
        return directory.resolve("build");
    }

    private Path jar(String name, String... files) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(directory.resolve(name)), manifest)) {
            for (String file : files) {
                jar.putNextEntry(new ZipEntry(file));
                jar.write(("text of " + Path.of(file).getFileName()).getBytes(UTF_8));
            }
        }
        return directory.resolve(name);
    }
}
