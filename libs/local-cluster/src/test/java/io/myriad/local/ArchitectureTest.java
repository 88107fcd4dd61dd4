package io.myriad.local;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import io.myriad.local.cluster.Cluster;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

final class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(Cluster.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.myriad.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    /** {@code Management} probes actuators, which are not API servers, and the load balancer forwards bytes. */
    @Test
    void hasNoApiClientOfItsOwn() {
        noClasses().that().doNotHaveSimpleName("Management").and().resideOutsideOfPackage("..balancer").should()
                .dependOnClassesThat()
                .haveNameMatching("io\\.netty\\..*|java\\.net\\.http\\..*|.*URLConnection").check(CLASSES);
    }
}
