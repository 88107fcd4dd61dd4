package io.myriad.whatif.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.analysis.Workload;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.terminal.UserError;
import io.myriad.terminal.Verdict;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.Invocation;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Report;
import io.myriad.whatif.input.Content;
import io.myriad.whatif.input.Variant;
import io.myriad.whatif.launch.ManifestCheckRequest;
import io.myriad.whatif.manifest.ObjectChange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Selects from Git repositories whose manifests need neither kubectl nor Helm. No cluster runs. */
final class SelectionTest {
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {a: %s}}";
    private static final String APPLICATION = """
            apiVersion: argoproj.io/v1alpha1
            kind: Application
            metadata: {name: %s, namespace: argocd}
            spec: {destination: {namespace: %1$s}, source: {repoURL: "https://git.example.com/team/shop.git", %s}}
            """;

    @TempDir
    Path home;
    private Path top;

    @BeforeEach
    void createRepository() throws Exception {
        top = Files.createTempDirectory(home, "repository").toRealPath();
        git("init", "--quiet");
    }

    private void git(String... arguments) throws Exception {
        List<String> command = Stream.concat(
                Stream.of("git", "-C", top.toString(), "-c", "user.name=test", "-c", "user.email=test@example.com"),
                Stream.of(arguments)).toList();
        try (Invocation git = new Invocation(new ProcessBuilder(command), home, "the test has a repository")) {
            git.result("git failed");
        }
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(top.resolve(file).getParent());
        Files.writeString(top.resolve(file), text);
    }

    private void commit() throws Exception {
        git("add", "--all");
        git("commit", "--quiet", "--message=change");
    }

    private Selection select(String... paths) throws Exception {
        return select(List.of(paths), "HEAD", List.of());
    }

    private Selection select(List<String> paths, String since, List<String> old) throws Exception {
        UnaryOperator<List<String>> absolute = some -> some.stream().map(path -> top.resolve(path).toString()).toList();
        Helm helm = Helm.offline(Map.of(), Files.createTempDirectory(home, "scratch"));
        return new Selection(
                new Revisions(new ManifestCheckRequest(absolute.apply(paths), since, absolute.apply(old), "", "default",
                        List.of(), List.of(), false, List.of(), "", "", 1, ManifestCheckRequest.Format.JSON),
                        helm.scratch()),
                helm, KubernetesVersion.LATEST);
    }

    private static List<Manifest> objects(Content content) {
        return content instanceof Content.Plain plain ? plain.manifests() : List.of();
    }

    /** Returns each variant as "NAME: OLD OBJECTS > NEW OBJECTS". */
    private Stream<String> variants(Selection selection) {
        Function<Content, List<String>> names = content -> objects(content).stream()
                .map(one -> one.name() + "=" + one.object().at("/data/a").asString("")).toList();
        return selection.variants().stream().map(variant -> relative(variant.name()) + ": "
                + names.apply(variant.old()) + " > " + names.apply(variant.current()));
    }

    private String relative(String text) {
        return text.replace(top + "/", "").replace(top.toString(), ".");
    }

    /** Returns the report as it is if no variant has a finding. */
    private static Report report(Selection selection) throws Exception {
        for (Variant variant : selection.variants()) {
            List<ObjectChange> deletions = objects(variant.old()).stream()
                    .filter(old -> objects(variant.current()).stream().noneMatch(one -> one.name().equals(old.name())))
                    .map(old -> new ObjectChange(new Workload(old.kind(), old.namespace(), old.name()), "",
                            ObjectChange.Result.DELETED, "", List.of()))
                    .toList();
            selection.checked(variant, List.of(new Report.Run("upgrade", true, false, deletions, List.of())), List.of(),
                    Stream.concat(objects(variant.old()).stream(), objects(variant.current()).stream()).toList());
        }
        return selection.report(List.of());
    }

    private Stream<String> findings(Selection selection) throws Exception {
        return report(selection).findings().stream()
                .map(one -> one.severity().text() + " " + one.code().text() + " " + relative(one.object()));
    }

    @Test
    void deletingWhatAnotherUnitNeedsIsAnUnknownUnlessItsEnvironmentHasItsOwn() throws Exception {
        for (String environment : List.of("prod", "staging")) {
            write(environment + "/shared/settings.yaml", MAP.formatted("settings", "one"));
            write(environment + "/shared/same.yaml", MAP.formatted("same", "one"));
            write(environment + "/web/same.yaml", MAP.formatted("same", "one"));
            write(environment + "/web/pod.yaml", "{apiVersion: v1, kind: Pod, metadata: {name: " + environment
                    + "}, spec: {containers: [{name: app, envFrom: [{configMapRef: {name: settings}}]}]}}");
        }
        commit();
        Files.delete(top.resolve("staging/shared/settings.yaml"));
        assertThat(findings(select("."))).containsExactly("unknown deleted-reference Pod staging");

        Files.delete(top.resolve("staging/shared/same.yaml"));
        assertThat(findings(select("."))).contains("unknown deleted-reference Pod staging");

        write("staging/web/settings.yaml", MAP.formatted("settings", "one"));
        assertThat(findings(select("."))).noneMatch(finding -> finding.contains("deleted-reference"));
    }

    @Test
    void aChangedSubmoduleIsAnUnknown() throws Exception {
        write("k8s/map.yaml", MAP.formatted("map", "one"));
        git("init", "--quiet", "vendor");
        git("-C", "vendor", "commit", "--quiet", "--allow-empty", "--message=old");
        commit();
        assertThat(findings(select("."))).isEmpty();

        git("-C", "vendor", "commit", "--quiet", "--allow-empty", "--message=new");

        assertThat(findings(select("."))).containsExactly("unknown not-examined File vendor");
        assertThat(findings(select("k8s"))).isEmpty();
    }

    @Test
    void aChangeOfOtherFilesNeedsNoCluster() throws Exception {
        write("k8s/map.yaml", MAP.formatted("map", "one"));
        write(".gitignore", "build/");
        commit();
        write("compose.yaml", "services: {web: {image: web}}");
        write("kind.yaml", "{apiVersion: kind.x-k8s.io/v1alpha4, kind: Cluster}");
        write("build/map.yaml", MAP.formatted("map", "generated"));

        Selection selection = select(".");

        assertThat(selection.variants()).isEmpty();
        assertThat(report(selection).verdict()).isEqualTo(Verdict.SAFE);
        assertThat(report(selection).files()).extracting(Report.ChangedFile::state)
                .containsExactly(Report.ChangedFile.State.NO_MANIFEST, Report.ChangedFile.State.NO_MANIFEST);
        assertThat(variants(select("build"))).containsExactly(": [] > [map=generated]");
    }

    @Test
    void environmentsDoNotMixAndUnchangedOnesAreNotChecked() throws Exception {
        for (String environment : List.of("default", "prod", "staging")) {
            write("k8s/" + environment + "/map.yaml", MAP.formatted("map", environment));
            write("k8s/" + environment + "/more/other.yaml", MAP.formatted("other", "one"));
        }
        commit();
        write("k8s/prod/map.yaml", MAP.formatted("map", "changed"));
        write("k8s/staging/map.yaml", "# a comment\n" + MAP.formatted("map", "staging"));

        for (Selection selection : List.of(select("."), select("k8s/prod", "k8s/staging"))) {
            assertThat(variants(selection))
                    .containsExactly("k8s/prod: [map=prod, other=one] > [map=changed, other=one]");
            assertThat(report(selection).files()).extracting(Report.ChangedFile::state)
                    .containsExactly(Report.ChangedFile.State.EXAMINED, Report.ChangedFile.State.EXAMINED);
        }
    }

    @Test
    void filesOfOneDirectoryAreComparedAsTheyAreNamed() throws Exception {
        write("old.yaml", MAP.formatted("map", "one"));
        write("new.yaml", MAP.formatted("map", "two"));
        write("more.yaml", MAP.formatted("more", "one"));

        assertThat(variants(select(List.of("new.yaml"), "", List.of("old.yaml"))))
                .containsExactly(": [map=one] > [map=two]");
        assertThat(variants(select(List.of("new.yaml", "more.yaml"), "", List.of("old.yaml"))))
                .containsExactly(": [map=one] > [map=two, more=one]");
    }

    @Test
    void aMovedDirectoryIsUpgradedAndADeletedOneIsAWarning() throws Exception {
        for (String environment : List.of("prod", "qa", "staging")) {
            write("k8s/" + environment + "/map.yaml", MAP.formatted("map", environment));
        }
        write("k8s/qa/data.yaml", "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}}");
        commit();
        git("rm", "--quiet", "-r", "k8s/qa");
        git("mv", "k8s", "deploy");
        write("deploy/prod/map.yaml", MAP.formatted("map", "changed"));

        assertThat(variants(select("."))).containsExactly("deploy/prod: [map=prod] > [map=changed]");
        assertThat(findings(select("."))).containsExactly("warning removed Path HEAD:k8s/qa");
        assertThat(variants(select("deploy"))).containsExactly("deploy/prod: [map=prod] > [map=changed]");
        assertThat(report(select("k8s/qa")).findings()).singleElement().extracting(Finding::cause)
                .isEqualTo("the change removes it, with the claims data");
        assertThatThrownBy(() -> select("nowhere")).hasMessageContaining("does not exist");
    }

    @Test
    void anObjectThatMovesBetweenApplicationsKeepsItsOldRevision() throws Exception {
        write("apps/one.yaml", APPLICATION.formatted("one", "path: one").replace("namespace: one", "namespace: shop"));
        write("apps/two.yaml", APPLICATION.formatted("two", "path: two").replace("namespace: two", "namespace: shop"));
        write("one/first.yaml", MAP.formatted("first", "one"));
        write("one/moved.yaml", MAP.formatted("moved", "one"));
        write("two/second.yaml", MAP.formatted("second", "one"));
        commit();
        git("rm", "--quiet", "one/moved.yaml");
        write("two/moved.yaml", MAP.formatted("moved", "two"));

        assertThat(variants(select(".")))
                .containsExactly("Application argocd/two: [second=one, moved=one] > [moved=two, second=one]");
        assertThat(findings(select("."))).isEmpty();
    }

    @Test
    void applicationsAreFollowedFromOneThatInstallsItself() throws Exception {
        write("apps/root.yaml", APPLICATION.formatted("root", "path: apps"));
        write("apps/shop.yaml",
                APPLICATION.formatted("shop", "path: shop, directory: {recurse: true, exclude: 'x/*'}"));
        write("shop/a/map.yaml", MAP.formatted("map", "one"));
        commit();
        write("shop/a/map.yaml", MAP.formatted("map", "two"));

        assertThat(variants(select("apps"))).containsExactly("Application argocd/shop: [map=one] > [map=two]");
        assertThat(select(".").variants()).extracting(Variant::namespace).containsExactly("shop");
    }

    @Test
    void whatIsNotFollowedIsUnknownOnlyIfItChanges() throws Exception {
        git("remote", "add", "origin", "git@git.example.com:fork/shop");
        Map<String, String> sources = Map.of("chart", "chart: redis, targetRevision: 1.0.0", "plugin",
                "path: plugin, plugin: {name: render}", "pinned", "path: pinned, targetRevision: v1", "same",
                "chart: redis, targetRevision: 1.0.0");
        for (Map.Entry<String, String> source : sources.entrySet()) {
            write("apps/" + source.getKey() + ".yaml", APPLICATION.formatted(source.getKey(), source.getValue()));
        }
        String other = APPLICATION.formatted("other", "path: pinned").replace("shop.git", "other.git");
        String set = "{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: set}, spec: {generators: %s}}";
        String source = "{apiVersion: source.toolkit.fluxcd.io/v1, kind: OCIRepository, metadata: {name: oci}, spec: {ref: {tag: %s}}}";
        write("apps/set.yaml", set.formatted("[]") + "\n---\n" + source.formatted("v1"));
        write("plugin/settings.txt", "one");
        write("pinned/map.yaml", MAP.formatted("map", "one"));
        commit();
        write("apps/chart.yaml", APPLICATION.formatted("chart", "chart: redis, targetRevision: 2.0.0"));
        write("apps/pinned.yaml", APPLICATION.formatted("pinned", "path: pinned, targetRevision: v2"));
        write("apps/other.yaml", other);
        write("apps/set.yaml", set.formatted("[{list: {}}]") + "\n---\n" + source.formatted("v2"));
        write("plugin/settings.txt", "two");

        assertThat(findings(select("."))).containsExactlyInAnyOrder("unknown not-pulled Application argocd/chart",
                "unknown not-followed Application argocd/pinned", "unknown not-followed Application argocd/plugin",
                "unknown not-followed Application argocd/other", "unknown not-followed ApplicationSet default/set",
                "unknown not-followed OCIRepository default/oci");
    }

    @Test
    void changedFilesThatNothingReadsAreUnknown() throws Exception {
        write("k8s/map.yaml", MAP.formatted("map", "one"));
        write("library/Chart.yaml", "{apiVersion: v2, name: library, version: 1.0.0}");
        write("component/kustomization.yaml", "{kind: Component, patches: [{path: patch.json}]}");
        commit();
        List<String> files = List.of(".hidden/map.yaml", "k8s/new.YAML", "k8s/map.yaml.j2", "envs/prod/values.yaml",
                "main.jsonnet", "library/templates/_names.tpl", "component/patch.json", "component/unlisted.yaml");
        for (String file : files) {
            write(file, file.matches("(?i).*(map|new|unlisted)\\.yaml.*") ? MAP.formatted("new", "one") : "[]");
        }

        assertThat(findings(select("."))).containsExactlyInAnyOrderElementsOf(
                files.stream().map(file -> "unknown not-examined File " + file).toList());
    }

    @Test
    void aManifestThatBecomesInvalidIsAProblemOrAnErrorIfItIsNamed() throws Exception {
        write("prod/map.yaml", MAP.formatted("map", "one"));
        write("prod/other.yaml", MAP.formatted("other", "one"));
        write("staging/map.yaml", MAP.formatted("map", "one"));
        write("staging/other.yaml", MAP.formatted("other", "one"));
        commit();
        write("prod/map.yaml", MAP.formatted("map", "{one"));

        assertThat(findings(select("."))).containsExactly("problem not-rendered Path prod");
        assertThatThrownBy(() -> select("prod")).isInstanceOf(UserError.class).hasMessageContaining("prod/map.yaml:1");
    }

    @Test
    void aFindingIsMovedToAChangedLineOfItsDocument() throws Exception {
        String map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\ndata:\n  a: %s\n";
        write("maps.yaml", map.formatted("first", "one") + "---\n" + map.formatted("second", "one"));
        commit();
        write("maps.yaml", map.formatted("first", "two") + "---\n" + map.formatted("second", "three"));

        Selection selection = select(".");

        assertThat(objects(selection.variants().getFirst().current()))
                .extracting(object -> selection.changedLine(object.place()).line()).containsExactly(5, 11);
    }

    /** The cluster would refuse the field, so the verdict can be safe only if the field does not get there. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void aPlantedFieldReachesTheClusterOrKeepsTheVerdictFromSafe(long seed) throws Exception {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Function<List<String>, String> any = choices -> choices.get(random.nextInt(choices.size()));
        List<String> directories = List.of("", "default/", "prod/", "config/default/", ".deploy/", "a b/", "values/");
        Map<String, String> names = new TreeMap<>();
        for (int index = 0; index < 8; index++) {
            String directory = any.apply(directories) + any.apply(directories);
            String file = directory + "map" + index + any.apply(List.of(".yaml", ".yml", ".YAML", ".yaml.tmpl"));
            names.put(file, "map" + random.nextInt(5));
            write(file, MAP.formatted(names.get(file), "one"));
            if (random.nextInt(3) == 0) {
                write("apps/app" + index + ".yaml", APPLICATION.formatted("app" + index, "path: './" + directory + "'"
                        + any.apply(List.of("", ", directory: {recurse: true}", ", plugin: {name: render}"))));
            }
        }
        commit();
        String victim = any.apply(List.copyOf(names.keySet()));
        write(victim, MAP.formatted(names.get(victim), "one").replace(", data:", ", planted: true, data:"));

        Selection selection = select(".");

        assertThat(selection.variants().stream().flatMap(variant -> objects(variant.current()).stream())
                .anyMatch(object -> object.object().has("planted")) || report(selection).verdict() != Verdict.SAFE)
                .as("seed %d, %s", seed, victim).isTrue();
    }
}
