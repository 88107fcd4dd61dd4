package io.myriad.check;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(CheckOperator.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.myriad.check.(*)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void onlyRunsTalkToTheCluster() {
        noClasses().that().resideOutsideOfPackages("..check.run", "io.myriad.check").should().dependOnClassesThat()
                .resideInAnyPackage("io.myriad.control..", "io.myriad.apiserver..").check(CLASSES);
    }
}
