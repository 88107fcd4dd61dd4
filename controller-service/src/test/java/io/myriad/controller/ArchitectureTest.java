package io.myriad.controller;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

final class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(Controllers.class.getProtectionDomain().getCodeSource().getLocation());
    private static final String[] APPLICATION = {"io.myriad.controller", "io.myriad.controller.properties"};
    private static final String[] SHARED = {"io.myriad.controller.loop", "io.myriad.controller.pods",
            "io.myriad.controller.history"};
    private static final String MODEL = "io.myriad.controller.model";
    private static final DescribedPredicate<JavaClass> CONTROLLERS = resideInAPackage("io.myriad.controller..")
            .and(resideOutsideOfPackages(APPLICATION)).and(resideOutsideOfPackages(SHARED))
            .and(resideOutsideOfPackages(MODEL));

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.myriad.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void onlyTheApplicationUsesSpring() {
        noClasses().that().resideOutsideOfPackages(APPLICATION).should().dependOnClassesThat()
                .resideInAPackage("org.springframework..").check(CLASSES);
    }

    @Test
    void packagesAreLayered() {
        layeredArchitecture().consideringOnlyDependenciesInLayers()
                .layer("application").definedBy(APPLICATION)
                .layer("controllers").definedBy(CONTROLLERS)
                .layer("shared").definedBy(SHARED)
                .layer("model").definedBy(MODEL)
                .whereLayer("application").mayNotBeAccessedByAnyLayer()
                .whereLayer("controllers").mayOnlyBeAccessedByLayers("application")
                .whereLayer("model").mayNotAccessAnyLayer()
                .whereLayer("shared").mayOnlyAccessLayers("model")
                .check(CLASSES);
    }

    @Test
    void controllersDoNotDependOnEachOther() {
        slices().matching("io.myriad.controller.(*)..").should().notDependOnEachOther()
                .ignoreDependency(alwaysTrue(), not(CONTROLLERS)).check(CLASSES.that(CONTROLLERS));
    }
}
