package io.myriad.bench.day;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.Report;

/** The result of one run of the {@link DayLoad}. */
public record DayResult(String server, List<Figure> figures) {
    public static DayResult read(Path file) throws IOException {
        return JsonMapper.shared().readValue(Files.readAllBytes(file), DayResult.class);
    }

    public void write(Path file) throws IOException {
        Files.write(file, JsonMapper.shared().writeValueAsBytes(this));
    }

    public Report report() {
        return Report.of(server, Load.DAY, figures);
    }

    /** Returns a report that compares these figures with those of upstream's programs. */
    public Report beside(DayResult upstream) {
        return new Report(server, Report.compared(Load.DAY, figures, upstream.figures));
    }
}
