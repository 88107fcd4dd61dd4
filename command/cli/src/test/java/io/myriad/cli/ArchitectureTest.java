package io.myriad.cli;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import io.myriad.check.launch.CheckRequest;
import io.myriad.importer.launch.ImportProcess;
import io.myriad.whatif.launch.WhatIfRequest;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

final class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(Myriad.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.myriad.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    /** {@code create cluster} uses the package {@code snapshot} for clones; no other group depends on another. */
    @Test
    void groupsOfCommandsAreIndependent() {
        slices().matching("io.myriad.cli.(*)").should().notDependOnEachOther()
                .ignoreDependency(alwaysTrue(),
                        resideInAnyPackage("..cli.command", "..cli.installation", "..cli.archive", "..cli.keys"))
                .ignoreDependency(resideInAnyPackage("..cli.cluster"), resideInAnyPackage("..cli.snapshot"))
                .check(CLASSES);
    }

    /** Loading either library would slow down {@code create cluster}. */
    @Test
    void usesNoSpringAndFabric8OnlyForOtherClusters() {
        noClasses().should().dependOnClassesThat().resideInAPackage("org.springframework..").check(CLASSES);
        noClasses().that()
                .haveNameNotMatching(".*\\.(HostCluster|SecretFiles|HelmRelease|ReleaseObjects|ReleaseWorkloads)")
                .should().dependOnClassesThat()
                .resideInAPackage("io.fabric8..").check(CLASSES);
    }

    /** Other classes of the importer, what-if and the operator checks need the services, which the command's class path does not have. */
    @Test
    void usesOnlyTheLaunchPackagesOfItsEngines() {
        DescribedPredicate<JavaClass> engines = resideInAnyPackage("io.myriad.importer..", "io.myriad.whatif..",
                "io.myriad.check..")
                .and(not(resideInAnyPackage("..launch")));
        noClasses().should().dependOnClassesThat(engines).check(CLASSES);
        noClasses().should()
                .dependOnClassesThat(engines.or(
                        resideInAnyPackage("io.myriad.store..", "io.myriad.apiserver..", "io.myriad.allinone..")))
                .check(new ClassFileImporter().importPackagesOf(ImportProcess.class, WhatIfRequest.class,
                        CheckRequest.class));
    }

    /** {@code StoreClient} calls the store, which is not an API server. */
    @Test
    void hasNoApiClientOfItsOwn() {
        noClasses().that().doNotHaveSimpleName("StoreClient").should().dependOnClassesThat()
                .haveNameMatching("io\\.netty\\..*|java\\.net\\.http\\..*|.*URLConnection").check(CLASSES);
    }
}
