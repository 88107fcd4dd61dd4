package io.myriad.hollow.command;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.preflight.ContainerValues;
import io.myriad.hollow.preflight.FileInfo;
import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.file.FileSystem;
import io.myriad.interpreter.shell.file.Mount;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.Sandbox;

/** Gives the checks of a container the variables and volumes that a predicted process sees. */
record PredictedValues(ContainerPrediction run, Sandbox process) implements ContainerValues {
    @Override
    public @Nullable String expand(String text) {
        ContainerView view = run.start.view();
        String expanded = view.expand(List.of(text)).getFirst();
        return expanded.contains("$(") && view.hasUnknownVariables() ? null : known(expanded);
    }

    @Override
    public FileInfo find(String volume, String path) {
        FileSystem files = run.volume(process, volume);
        if (files.kind(path) == Mount.Kind.EMPTY && !run.pod.areWritesKnown(run.start)) {
            return FileInfo.UNKNOWN;
        }
        FileEntry file = files.get(path);
        if (file == null) {
            run.pod.needsPod |= files.absence(path) == FileSystem.Absence.HIDDEN;
            return files.absence(path) == FileSystem.Absence.CERTAIN ? FileInfo.ABSENT : FileInfo.UNKNOWN;
        }
        process.budget.spend(file.size() / 16);
        return file.isDirectory()
                ? FileInfo.DIRECTORY
                : new FileInfo(FileInfo.Type.FILE, file.isExecutable(),
                        known(new String(file.content(), StandardCharsets.UTF_8)));
    }

    @Override
    public Map<String, String> variables() {
        return run.start.view().declared();
    }

    private @Nullable String known(String text) {
        run.pod.needsPod |= text.contains(Placeholder.PER_POD);
        return Placeholder.in(text).isEmpty() ? text : null;
    }
}
