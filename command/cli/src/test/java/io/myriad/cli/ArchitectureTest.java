package io.myriad.cli;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

final class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(Myriad.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.myriad.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    /** Loading either library would slow down {@code create cluster}. */
    @Test
    void usesNoSpringAndFabric8OnlyForOtherClusters() {
        noClasses().should().dependOnClassesThat().resideInAPackage("org.springframework..").check(CLASSES);
        noClasses().that()
                .haveNameNotMatching(".*\\.(HostCluster|SecretFiles|HelmRelease|ReleaseObjects)")
                .should().dependOnClassesThat()
                .resideInAPackage("io.fabric8..").check(CLASSES);
    }

    /** {@code StoreClient} calls the store, which is not an API server. */
    @Test
    void hasNoApiClientOfItsOwn() {
        noClasses().that().doNotHaveSimpleName("StoreClient").should().dependOnClassesThat()
                .haveNameMatching("io\\.netty\\..*|java\\.net\\.http\\..*|.*URLConnection").check(CLASSES);
    }
}
