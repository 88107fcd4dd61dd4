package io.myriad.api;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Instant;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.domain.properties.HasOwner;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

/** What this module may know. */
@AnalyzeClasses(packages = "io.myriad.api", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule KNOWS_JACKSON_YAML_AND_PATTERNS_ALONE = classes().should().onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.myriad.api..", "java..", "tools.jackson..", "org.yaml.snakeyaml..", "com.google.re2j..",
                    "com.github.benmanes.caffeine..", "org.jspecify.annotations..");

    /** An address may be read, but nothing be reached by it. */
    @ArchTest
    static final ArchRule NO_FILES_NO_NETWORK_NO_THREADS = noClasses().should()
            .dependOnClassesThat(JavaClass.Predicates
                    .resideInAnyPackage("java.nio.file..", "java.net..", "java.nio.channels..", "javax.net..",
                            "java.util.concurrent")
                    .and(DescribedPredicate.not(JavaClass.Predicates.belongToAnyOf(URI.class,
                            URISyntaxException.class, InetAddress.class))));

    @ArchTest
    static final ArchRule NO_NAMES_ARE_LOOKED_UP = noClasses().should().callMethodWhere(
            JavaCall.Predicates.target(HasOwner.Predicates.With.<JavaClass>owner(
                    JavaClass.Predicates.equivalentTo(InetAddress.class)))
                    .and(DescribedPredicate.not(JavaCall.Predicates.target(
                            HasName.Predicates.nameMatching("ofLiteral|getAddress")))));

    @ArchTest
    static final ArchRule NO_CLOCK_AND_NO_HIDDEN_RANDOMNESS = noClasses().should().callMethod(System.class, "nanoTime")
            .orShould().callMethod(System.class, "currentTimeMillis").orShould().callMethod(Math.class, "random")
            .orShould().callMethod(Instant.class, "now");

    @ArchTest
    static final ArchRule PACKAGES_ARE_LAYERED = slices().matching("io.myriad.api.(**)").should().beFreeOfCycles();
}
