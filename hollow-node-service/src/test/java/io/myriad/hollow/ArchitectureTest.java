package io.myriad.hollow;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

/** Which package may know which. */
@AnalyzeClasses(packages = "io.myriad.hollow", importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
    @ArchTest
    static final ArchRule PACKAGES_ARE_FREE_OF_CYCLES = slices().matching("io.myriad.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule PACKAGES_ARE_LAYERED = layeredArchitecture().consideringOnlyDependenciesInLayers()
            .layer("service").definedBy("io.myriad.hollow", "..hollow.properties")
            .layer("adapters").definedBy("..hollow.pool", "..hollow.server", "..hollow.stage", "..hollow.stats")
            .layer("node").definedBy("..hollow.node")
            .layer("pod").definedBy("..hollow.pod")
            .layer("container").definedBy("..hollow.container")
            .layer("surroundings").definedBy("..hollow.api", "..hollow.network")
            .layer("model").definedBy("..hollow.model")
            .layer("base").definedBy("..hollow.command", "..hollow.preflight", "..hollow.time")
            .ensureAllClassesAreContainedInArchitecture()
            .whereLayer("service").mayNotBeAccessedByAnyLayer()
            .whereLayer("adapters").mayOnlyBeAccessedByLayers("service")
            .whereLayer("node").mayOnlyBeAccessedByLayers("service")
            .whereLayer("pod").mayOnlyBeAccessedByLayers("node")
            .whereLayer("container").mayOnlyBeAccessedByLayers("pod")
            .whereLayer("surroundings").mayOnlyBeAccessedByLayers("service", "node", "pod")
            .whereLayer("base").mayNotAccessAnyLayer();

    @ArchTest
    static final ArchRule KUBELETS_DO_NO_INPUT_OR_OUTPUT = noClasses().that()
            .resideInAnyPackage("..hollow.node", "..hollow.pod", "..hollow.container", "..hollow.api",
                    "..hollow.network", "..hollow.model", "..hollow.command", "..hollow.preflight", "..hollow.time")
            .should().dependOnClassesThat()
            .resideInAnyPackage("org.springframework..", "io.micrometer..", "java.net..", "io.myriad.control..");
}
