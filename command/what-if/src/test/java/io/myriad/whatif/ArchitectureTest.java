package io.myriad.whatif;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

final class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(WhatIf.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.myriad.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void theCoreHasNoClientNoFilesAndNoClock() {
        noClasses().that().resideInAnyPackage("..source", "..node", "..change", "..verdict", "..rank").should()
                .dependOnClassesThat()
                .haveNameMatching(
                        ".*\\.(ApiClient|Informer|Progress|InstantSource)|java\\.lang\\.Thread|java\\.nio\\.file\\..*")
                .check(CLASSES);
    }
}
