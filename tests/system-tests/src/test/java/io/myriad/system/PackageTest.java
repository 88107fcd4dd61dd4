package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The packages of {@code ./mvnw -Pdist package}, in a minimal Debian without Java, as a user who is not root. The JVMs
 * fail if they cannot use their startup caches.
 */
@Tag("packages")
final class PackageTest {
    private static final Path PACKAGES = MyriadCommand.checkout().resolve("dist/target/packages");
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String HOME = "/home/ann";

    @TempDir
    static Path directory;
    private static Path root;
    /** Holds the mount namespace in which the root file system has its /proc. */
    private static Running namespace;
    private static Program chroot;

    @BeforeAll
    static void makeRootFileSystem() throws Exception {
        assumeTrue(Files.isDirectory(PACKAGES), "there are no packages; add the profile dist and -DskipTests=false");
        Program shell = new Program(Path.of("sh"), directory, Map.of(), "-c").within(LIMIT);
        assumeTrue(shell.call("command -v debootstrap && unshare --mount true").exitCode() == 0,
                "it needs debootstrap, and root with the right to mount");
        root = directory.resolve("root");
        shell.run("debootstrap --variant=minbase bookworm root");
        namespace = new Program(Path.of("unshare"), directory, Map.of()).start(directory.resolve("namespace.log"),
                "--mount", "sh", "-c", "mount -t proc proc root/proc && echo mounted && exec sleep infinity");
        Await.until("/proc is mounted", () -> namespace.output().equals("mounted\n"));
        chroot = new Program(Path.of("nsenter"), directory, Map.of(), "--mount", "--target",
                Long.toString(namespace.pid()),
                "chroot").within(LIMIT);
        shell.with("PACKAGES", PACKAGES.toString()).run("cp -R \"$PACKAGES\" root/packages");
        asRoot("useradd --uid 1000 --create-home ann && ! command -v java && cd /packages && sha256sum --check *.sha256");
    }

    @AfterAll
    static void unmount() throws InterruptedException {
        if (namespace != null) {
            namespace.close();
        }
    }

    @Test
    @Tag("ci")
    void theDebianPackageRunsNewAndReleasedClustersAndLeavesNothing() throws Exception {
        String files = "find / -xdev -not -path '/home/*' -not -path '/var/*' -not -path '/tmp/*' | sort";
        String before = asRoot(files);
        asRoot("dpkg --install /packages/*.deb");
        try {
            assertThat(asUser("myriad version")).contains(asRoot("dpkg-query --show --showformat='${Version}' myriad"));
            assertThat(asUser("zcat /usr/share/man/man1/myriad.1.gz")).contains("myriad create cluster");
            assertThat(asUser("cd /usr/lib/myriad/libexec && for name in cli services; do runtime/bin/java"
                    + " -cp $name.jar @$name.jvmargs -XX:AOTCache=$name.aot -Xlog:aot+codecache+init --version; done"))
                    .as("machine code in the startup caches").contains("AOT Code Cache").doesNotContain("Loaded");
            asUser("bash -n /usr/share/bash-completion/completions/myriad && myriad create cluster");
            try (KubernetesClient client = client("myriad get kubeconfig")) {
                Web.create(client, 3);
                Web.awaitAvailable(client, 3);
            }

            Path released = root.resolve("." + HOME + "/.myriad/clusters/released");
            ReleasedCluster.unpack("cluster-38ae2ed5.zip", released);
            asRoot("chown -R ann: " + HOME);
            asUser("myriad start --name released");
            try (KubernetesClient client = client("myriad get kubeconfig --name released")) {
                assertThat(client.secrets().inNamespace("default").withName("key").get().getData())
                        .containsEntry("key", "a2VwdA==");
                Web.scale(client, 4);
                Web.awaitAvailable(client, 4);
            }
        } finally {
            asUser("myriad delete clusters --all");
        }
        asRoot("dpkg --purge myriad");
        assertThat(asRoot(files)).isEqualTo(before);
    }

    @Test
    void theArchiveRunsReadOnlyBelowAPathWithSpacesAndItsExportsOutliveIt() throws Exception {
        asRoot("mkdir '/srv/my tools' && tar -C '/srv/my tools' -xf /packages/*.tar.gz && chmod -R a-w '/srv/my tools'");
        String myriad = "'/srv/my tools'/myriad-*/bin/myriad";
        try {
            asUser(myriad + " create cluster --nodes 201");
            try (KubernetesClient client = client(myriad + " get kubeconfig")) {
                Web.create(client, 3);
                Web.awaitAvailable(client, 3);
            }
            asUser(myriad + " snapshot save ~/backup.zip && " + myriad + " export assets ~/assets");
        } finally {
            asUser(myriad + " delete clusters --all");
        }
        asRoot("rm -r '/srv/my tools'");
        assertThat(asUser("mv ~/assets ~/'moved assets' && ~/'moved assets'/etcd --version")).contains("etcd Version");
    }

    /** The launcher and the services both start the runtime's {@code java}, which is replaced with an emulated one. */
    @Test
    @EnabledOnOs(architectures = "amd64")
    void theArchiveRunsOnAProcessorWithoutAvx(@TempDir Path work) {
        Program shell = new Program(Path.of("sh"), work, Map.of("PACKAGES", PACKAGES.toString(), "MYRIAD_HOME",
                work + "/home", "KUBECONFIG", work + "/kubeconfig", "JAVA_TOOL_OPTIONS", "-XX:AOTMode=on"), "-ec")
                .within(LIMIT);
        assumeTrue(shell.call("command -v qemu-x86_64").exitCode() == 0, "it needs Debian's package qemu-user");
        shell.runWith("#!/bin/sh\nexec qemu-x86_64 -cpu Nehalem \"$0.real\" \"$@\"\n",
                "tar -xf \"$PACKAGES\"/*.tar.gz --strip-components 1; cd libexec/runtime/bin; mv java java.real;"
                        + " cat > java; chmod +x java");
        try {
            shell.run("bin/myriad create cluster --nodes 1 --wait 9m");
        } finally {
            shell.call("bin/myriad delete clusters --all");
        }
    }

    private static KubernetesClient client(String command) {
        return new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(asUser(command))).build();
    }

    private static String asRoot(String script) {
        return chroot.run(root.toString(), "env", "-i", "PATH=/usr/sbin:/usr/bin", "sh", "-c", script);
    }

    private static String asUser(String script) {
        return chroot.run("--userspec=1000:1000", root.toString(), "env", "-i", "PATH=/usr/bin", "HOME=" + HOME,
                "JAVA_TOOL_OPTIONS=-XX:AOTMode=on", "sh", "-c", script);
    }
}
