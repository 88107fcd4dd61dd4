package io.myriad.interpreter;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

/** Which package may know which. */
@AnalyzeClasses(packages = "io.myriad.interpreter", importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
    @ArchTest
    static final ArchRule PACKAGES_ARE_FREE_OF_CYCLES = slices().matching("io.myriad.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule LANGUAGES_SHARE_ONLY_THE_LIMITS = slices().matching("io.myriad.interpreter.(*)..").should()
            .notDependOnEachOther().ignoreDependency(alwaysTrue(), resideInAPackage("..interpreter.limit"));

    @ArchTest
    static final ArchRule KNOWS_ONLY_JSON_AND_PATTERNS = classes().should().onlyDependOnClassesThat()
            .resideInAnyPackage("io.myriad.interpreter..", "io.myriad.api.tree", "io.myriad.api.regex", "java..",
                    "tools.jackson..", "com.google.re2j..", "org.jspecify.annotations..");

    @ArchTest
    static final ArchRule PROGRAMS_CANNOT_REACH_THE_HOST = noClasses().should().dependOnClassesThat()
            .resideInAnyPackage("java.nio.file..", "java.nio.channels..", "java.net..").orShould().dependOnClassesThat()
            .belongToAnyOf(File.class, FileInputStream.class, FileOutputStream.class, Process.class,
                    ProcessBuilder.class)
            .orShould().callMethod(System.class, "getenv").orShould().callMethod(System.class, "getenv", String.class);
}
