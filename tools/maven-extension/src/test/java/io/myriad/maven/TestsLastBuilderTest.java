package io.myriad.maven;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs {@code ./mvnw} on two modules: {@code application} depends on {@code library}, whose test fails. */
@Tag("faults")
final class TestsLastBuilderTest {
    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

    private record Build(int exitCode, String log) {}

    @TempDir
    private Path project;

    @BeforeEach
    void writeProject() throws IOException {
        String springBoot = Files.readString(CHECKOUT.resolve("pom.xml")).replaceAll("(?s).*(<parent>.*</parent>).*",
                "$1");
        write("pom.xml", pom(springBoot, "parent", """
                <groupId>sample</groupId><version>1</version><packaging>pom</packaging>
                <modules><module>library</module><module>application</module></modules>
                <dependencies><dependency>
                  <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope>
                </dependency></dependencies>"""));
        String parent = "<parent><groupId>sample</groupId><artifactId>parent</artifactId><version>1</version></parent>";
        write("library/pom.xml", pom(parent, "library", ""));
        write("library/src/main/java/Library.java", "class Library {}");
        write("library/src/test/java/LibraryTest.java",
                "class LibraryTest { @org.junit.jupiter.api.Test void fails() { throw new AssertionError(\"planted\"); } }");
        write("application/pom.xml", pom(parent, "application", """
                <dependencies><dependency>
                  <groupId>sample</groupId><artifactId>library</artifactId><version>1</version>
                </dependency></dependencies>"""));
        write("application/src/test/java/ApplicationTest.java",
                "class ApplicationTest { @org.junit.jupiter.api.Test void passes() { new Library(); } }");
    }

    @Test
    @Tag("ci")
    void aFailedTestFailsTheBuildButDoesNotStopDependentModules() throws Exception {
        Build build = maven("verify");

        assertThat(build.exitCode()).as(build.log()).isOne();
        assertThat(build.log()).containsSubsequence("Slowest test classes, of 2:", " s  ApplicationTest (application)",
                "Failed tests: 1", "LibraryTest.fails: planted", "BUILD FAILURE");
    }

    @Test
    void dependenciesOfASelectedModuleAreTestedAsByMavenItself() throws Exception {
        assertThat(maven("-pl", "application", "-am", "test").log()).contains("ApplicationTest (application)",
                "LibraryTest (library)");
    }

    @Test
    void aNameThatMatchesNoTestFailsTheBuild() throws Exception {
        String lenient = "-Dsurefire.failIfNoSpecifiedTests=false";
        Build misspelled = maven("test", lenient, "-Dtest=AplicationTest");

        assertThat(misspelled.exitCode()).as(misspelled.log()).isOne();
        assertThat(misspelled.log()).contains("No test matches -Dtest=AplicationTest");
        assertThat(maven("test", lenient, "-Dtest=ApplicationTest").exitCode()).isZero();
    }

    @Test
    void aModuleWithAFailedTestIsNotInstalled() throws Exception {
        Build build = maven("install");

        assertThat(build.exitCode()).as(build.log()).isOne();
        assertThat(build.log()).contains("planted").doesNotContain("(default-install) @ library");
    }

    @Test
    void noTestRunsAfterACompilationError() throws Exception {
        write("application/src/main/java/Broken.java", "class Broken {");

        Build build = maven("test");

        assertThat(build.exitCode()).as(build.log()).isOne();
        assertThat(build.log()).contains("No tests were run").doesNotContain("LibraryTest");
    }

    private Build maven(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(CHECKOUT.resolve("mvnw").toString(), "--batch-mode", "-Dmaven.install.skip"));
        command.addAll(List.of(arguments));
        Path log = project.resolve("build.log");
        ProcessBuilder builder = new ProcessBuilder(command).directory(project.toFile()).redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        Process process = builder.start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("Maven has ended").isTrue();
        } finally {
            process.destroyForcibly();
        }
        return new Build(process.exitValue(), Files.readString(log));
    }

    private static String pom(String parent, String artifact, String rest) {
        return "<project><modelVersion>4.0.0</modelVersion>" + parent + "<artifactId>" + artifact + "</artifactId>"
                + rest
                + "</project>";
    }

    private void write(String name, String text) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
