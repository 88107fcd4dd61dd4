package io.myriad.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import tools.jackson.databind.json.JsonMapper;

/** The figures of one run of a load, which a comparison passes between processes as a file. */
public record LoadResult(Load load, String server, List<Figure> figures) {
    public static LoadResult read(Path file) throws IOException {
        return JsonMapper.shared().readValue(Files.readAllBytes(file), LoadResult.class);
    }

    public void write(Path file) throws IOException {
        Files.write(file, JsonMapper.shared().writeValueAsBytes(this));
    }

    public Report report() {
        return Report.of(server, load, figures);
    }

    /** Returns a report that compares these figures with those of upstream's programs. */
    public Report beside(LoadResult upstream) {
        return new Report(server, Report.compared(load, figures, upstream.figures));
    }
}
