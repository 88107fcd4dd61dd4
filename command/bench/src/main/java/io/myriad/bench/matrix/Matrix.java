package io.myriad.bench.matrix;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.bench.Fields;
import io.myriad.bench.YamlFile;

/** The cells of a matrix, in the order of its file. */
public record Matrix(List<Cell> cells) {

    private static final int MAX_FILE_MEBIBYTES = 16;
    private static final int MAX_CELLS = 200;

    /**
     * Reads the description of a matrix.
     *
     * @throws UserError if the file cannot be read or is invalid
     */
    public static Matrix read(Path file) {
        return YamlFile.read(file, MAX_FILE_MEBIBYTES, Matrix::of);
    }

    static Matrix of(JsonNode tree) {
        Fields fields = new Fields(tree, "", Set.of("objects", "cells"));
        Map<String, Sample> samples = new HashMap<>();
        tree.path("objects").forEachEntry((name, sample) -> samples.put(name, Sample.of(name, sample)));
        JsonNode listed = tree.path("cells");
        if (!listed.isArray() || listed.isEmpty() || listed.size() > MAX_CELLS) {
            throw fields.invalid("cells", "must be a list of 1 to " + MAX_CELLS + " cells");
        }
        Map<String, Cell> cells = new LinkedHashMap<>();
        for (int index = 0; index < listed.size(); index++) {
            Cell cell = Cell.of(listed.get(index), "cells[" + index + "].", samples);
            if (cells.put(cell.name(), cell) != null) {
                throw fields.invalid("cells", "has '" + cell.name() + "' twice");
            }
        }
        return new Matrix(List.copyOf(cells.values()));
    }

    /** Returns the cells that need servers with an audit policy, or the cells that need servers without one. */
    public List<Cell> cells(boolean audited) {
        return cells.stream().filter(cell -> cell.has(Cell.Option.AUDIT) == audited).toList();
    }
}
