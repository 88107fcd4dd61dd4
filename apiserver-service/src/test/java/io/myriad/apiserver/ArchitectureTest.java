package io.myriad.apiserver;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

/** The layers of the API server: each package depends on those below it, and never the other way round. */
@AnalyzeClasses(packages = "io.myriad.apiserver", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule PACKAGES_ARE_FREE_OF_CYCLES = slices().matching("io.myriad.apiserver.(**)").should()
            .beFreeOfCycles();

    /** Strategies are pure functions of objects: no storage, no requests, no clients. */
    @ArchTest
    static final ArchRule STRATEGIES_KNOW_OBJECTS_ONLY = noClasses().that()
            .resideInAPackage("io.myriad.apiserver.kind..").should().dependOnClassesThat()
            .resideInAnyPackage("io.myriad.apiserver.storage..", "io.myriad.apiserver.registry..",
                    "io.myriad.apiserver.admission..", "io.myriad.apiserver.http..", "java.net.http..");

    @ArchTest
    static final ArchRule ONLY_SERVER_AND_PROXY_KNOW_NETTY_HTTP = noClasses().that()
            .resideOutsideOfPackages("io.myriad.apiserver.http..", "io.myriad.apiserver.proxy..",
                    "io.myriad.apiserver.aggregation..")
            .should().dependOnClassesThat()
            .resideInAPackage("io.netty.handler.codec.http..");

    @ArchTest
    static final ArchRule TRANSPORT_DOES_NOT_DEPEND_ON_HANDLERS = noClasses().that()
            .resideInAPackage("..http.transport").should().dependOnClassesThat()
            .resideInAnyPackage("..http.filter", "..http.endpoint", "..http.watch", "..http.proxy");

    @ArchTest
    static final ArchRule REGISTRY_DOES_NOT_DEPEND_ON_SUBRESOURCES_OR_HOOKS = noClasses().that()
            .resideInAPackage("io.myriad.apiserver.registry").should().dependOnClassesThat()
            .resideInAnyPackage("..registry.subresource", "..registry.hooks");

    @ArchTest
    static final ArchRule KINDS_FOLLOW_THE_NAMING_SCHEME = noClasses().that()
            .resideInAPackage("io.myriad.apiserver.kind..").should().haveNameMatching("[^$]*(Kinds?|Rules)");
}
