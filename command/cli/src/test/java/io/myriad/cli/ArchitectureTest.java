package io.myriad.cli;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

final class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(Myriad.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.myriad.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void packagesAreLayered() {
        layeredArchitecture().consideringOnlyDependenciesInLayers()
                .layer("commands").definedBy("io.myriad.cli")
                .layer("bench").definedBy("io.myriad.cli.bench")
                .layer("operations")
                .definedBy("io.myriad.cli.snapshot", "io.myriad.cli.debug", "io.myriad.cli.installation",
                        "io.myriad.cli.imports", "io.myriad.cli.whatif", "io.myriad.cli.dashboard")
                .layer("clusters").definedBy("io.myriad.cli.cluster", "io.myriad.cli.api")
                .layer("base").definedBy("io.myriad.cli.settings", "io.myriad.cli.process", "io.myriad.cli.terminal",
                        "io.myriad.cli.error", "io.myriad.cli.kubeconfig")
                .ensureAllClassesAreContainedInArchitecture()
                .whereLayer("commands").mayNotBeAccessedByAnyLayer()
                .whereLayer("bench").mayOnlyBeAccessedByLayers("commands")
                .whereLayer("operations").mayOnlyBeAccessedByLayers("commands")
                .whereLayer("clusters").mayOnlyBeAccessedByLayers("commands", "operations")
                .check(CLASSES);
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

    /** {@code Management} probes actuators and {@code StoreClient} calls the store; neither is an API server. */
    @Test
    void hasNoApiClientOfItsOwn() {
        noClasses().that().doNotHaveSimpleName("Management").and().doNotHaveSimpleName("StoreClient").should()
                .dependOnClassesThat()
                .haveNameMatching("io\\.netty\\..*|java\\.net\\.http\\..*|.*URLConnection").check(CLASSES);
    }
}
