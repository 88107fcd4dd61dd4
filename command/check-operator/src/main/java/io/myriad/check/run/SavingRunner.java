package io.myriad.check.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import io.myriad.check.launch.Fault;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.LogLine;
import io.myriad.check.model.Run;
import io.myriad.files.ControlCharacters;
import io.myriad.files.TextFile;
import io.myriad.terminal.Progress;

/** Saves the log and the requests of each run as soon as it ends, in files that only their owner can read. */
public final class SavingRunner implements Runner {
    private final Runner runner;
    private final Path directory;
    private int count;

    public SavingRunner(Runner runner, Path directory) {
        this.runner = runner;
        this.directory = directory;
    }

    @Override
    public Run run(Plan plan) throws IOException, InterruptedException {
        Run run = runner.run(plan);
        count++;
        String name = String.format(Locale.ROOT, "%03d-%s", count,
                plan.fault().equals(Fault.NONE) ? "clean" : plan.fault().toString().replaceAll("[:/]", "-"));
        save(name + ".log", run, plan.fault(), run.log().stream()
                .map(line -> new LogLine(line.millis(), LogLine.timed(line.millis(), run.secrets().mask(line.text()))))
                .toList());
        save(name + ".requests", run, plan.fault(), requests(run));
        return run;
    }

    private static List<LogLine> requests(Run run) {
        Map<String, String> masked = new HashMap<>();
        List<LogLine> lines = new ArrayList<>();
        for (ApiCall call : run.calls()) {
            String message = masked.computeIfAbsent(call.message(), run.secrets()::mask).replace('\n', ' ');
            lines.add(new LogLine(call.millis(), call + (message.isEmpty() ? "" : ", " + message)));
        }
        return lines;
    }

    /** Writes the lines, with a mark for the fault and for the end of each step. */
    private void save(String file, Run run, Fault fault, List<LogLine> content) throws IOException {
        List<LogLine> lines = new ArrayList<>(content);
        run.steps().forEach(step -> lines.add(mark(step.endMillis(), "end of the step in which " + step.title())));
        if (run.injection().tookEffect()) {
            lines.add(mark(run.injection().millis(), fault.toString()));
        }
        TextFile.replace(directory.resolve(file), lines.stream().sorted(Comparator.comparingLong(LogLine::millis))
                .map(line -> ControlCharacters.escapeWithinLines(line.text()) + "\n").collect(Collectors.joining()));
    }

    private static LogLine mark(long millis, String text) {
        return new LogLine(millis, LogLine.timed(millis, "[" + text + "]"));
    }

    @Override
    public void addUnrelatedObjects(Progress.Step progress) throws IOException, InterruptedException {
        runner.addUnrelatedObjects(progress);
    }
}
