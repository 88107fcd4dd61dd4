package io.myriad.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.files.FileErrors;
import io.myriad.terminal.UserError;

/** Reads the files with which users describe a load. */
public final class YamlFile {

    private YamlFile() {}

    /**
     * Reads a file of YAML or JSON, and passes its tree to a parser.
     *
     * @throws UserError if the file cannot be read, exceeds the limit or is invalid
     */
    public static <T> T read(Path file, int maxMebibytes, Function<JsonNode, T> parser) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] text = in.readNBytes((maxMebibytes << 20) + 1);
            if (text.length > maxMebibytes << 20) {
                throw new UserError("it is larger than " + maxMebibytes + " MiB");
            }
            return parser.apply(YamlReader.read(text));
        } catch (IOException e) {
            throw new UserError("cannot read " + file + ": " + FileErrors.describe(e), e);
        } catch (StatusException | UserError e) {
            throw new UserError(file + ": " + e.getMessage(), e);
        }
    }
}
