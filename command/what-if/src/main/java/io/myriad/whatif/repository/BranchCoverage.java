package io.myriad.whatif.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Helm;
import io.myriad.whatif.input.Content;

/**
 * Finds the changed branches of a chart's templates that none of its sample values reaches. In a copy of the chart, each
 * changed branch begins with a call of {@code fail}, so Helm's error names one that is reached.
 */
final class BranchCoverage {
    /** The most renderings for one set of values. Branches that are left over count as not reached. */
    private static final int RENDERINGS_MAX = 200;
    private static final String MARK = "myriad-branch-";
    private static final Pattern REACHED = Pattern.compile(MARK + "(\\d+)");

    private final Revisions revisions;
    private final Helm helm;
    private final KubernetesVersion version;
    private final Map<Path, List<TemplateBranch>> unreached = new HashMap<>();

    private record Probe(Path file, TemplateBranch branch) {}

    BranchCoverage(Revisions revisions, Helm helm, KubernetesVersion version) {
        this.revisions = revisions;
        this.helm = helm;
        this.version = version;
    }

    /** Records what the values of a pair reach. With a chart's real values, a branch that is not reached has no effect. */
    void add(Pair pair) throws IOException, InterruptedException {
        Rendition current = pair.current();
        if (pair.old() == null || !(current.content() instanceof Content.Release release)
                || !(current.unit().recipe() instanceof Recipe.Release recipe) || recipe.use() != Recipe.Use.SAMPLE
                || !(recipe.chart() instanceof Recipe.Local(Path directory))) {
            return;
        }
        List<Path> files = current.files().stream().filter(file -> file.startsWith(directory.resolve("templates"))
                && !file.endsWith("NOTES.txt") && revisions.isChanged(revisions.tree(), file)).toList();
        files.forEach(file -> unreached.computeIfAbsent(file, _ -> new ArrayList<>(
                TemplateBranch.changed(revisions.toOld(file).map(Tree::text).orElse(""), Tree.text(file)))));
        if (probes(files).isEmpty()) {
            return;
        }
        Chart copy = release.chart().copy(helm);
        for (String upgrade : List.of("--is-upgrade=false", "--is-upgrade=true")) {
            List<String> flags = Stream.concat(Stream.of(upgrade, "--namespace=" + current.unit().namespace(),
                    "--kube-version=" + version.gitVersion()), release.values().stream()).toList();
            for (int renderings = 0; renderings < RENDERINGS_MAX && !probes(files).isEmpty(); renderings++) {
                List<Probe> probes = probes(files);
                for (Path file : files) {
                    Files.writeString(copy.built().resolve(directory.relativize(file)), marked(file, probes));
                }
                Optional<Probe> reached = firstReached(copy, current.release(), flags).map(probes::get);
                if (reached.isEmpty()) {
                    break;
                }
                branchesOf(reached.get().file).remove(reached.get().branch);
            }
        }
    }

    private List<TemplateBranch> branchesOf(Path file) {
        return unreached.getOrDefault(file, List.of());
    }

    private List<Probe> probes(List<Path> files) {
        return files.stream().flatMap(file -> branchesOf(file).stream().map(branch -> new Probe(file, branch)))
                .toList();
    }

    private static String marked(Path file, List<Probe> probes) {
        StringBuilder text = new StringBuilder(Tree.text(file));
        for (int index = probes.size() - 1; index >= 0; index--) {
            if (probes.get(index).file.equals(file)) {
                // In two parts, since an error may quote the text of a template.
                text.insert(probes.get(index).branch.start(), "{{ fail (print \"" + MARK + "\" " + index + ") }}");
            }
        }
        return text.toString();
    }

    private Optional<Integer> firstReached(Chart chart, String release, List<String> flags)
            throws IOException, InterruptedException {
        try {
            chart.render(helm, release, flags);
            return Optional.empty();
        } catch (UserError e) {
            Matcher mark = REACHED.matcher(String.valueOf(e.getMessage()));
            return mark.find() ? Optional.of(Integer.parseInt(mark.group(1))) : Optional.empty();
        }
    }

    /** Returns the line of the first changed branch of a file that no values have reached. */
    OptionalInt firstUnreached(Path file) {
        return branchesOf(file).stream().mapToInt(branch -> branch.line(Tree.text(file))).findFirst();
    }
}
