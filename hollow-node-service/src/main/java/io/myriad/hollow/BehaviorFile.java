package io.myriad.hollow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.files.TextFile;
import io.myriad.flags.InvalidFlagException;
import io.myriad.hollow.model.BehaviorRules;
import io.myriad.hollow.stage.Stage;
import io.myriad.hollow.stage.StageReader;

/**
 * The content of the {@code --behavior} file, which applies to the whole cluster.
 *
 * @param rules the default behavior of pods without behavior annotations
 * @param stages the KWOK stages, which drive pods or nodes instead of the simulated kubelets
 */
public record BehaviorFile(BehaviorRules rules, List<Stage> stages) {
    /** The default: no rules and no stages. */
    private static final BehaviorFile NONE = new BehaviorFile(BehaviorRules.NONE, List.of());

    /**
     * Reads a behavior file.
     *
     * @param flag the flag that names the file, for error messages
     * @param file the file, or null for none
     * @throws InvalidFlagException naming flag, file and field
     */
    public static BehaviorFile read(String flag, @Nullable Path file) {
        if (file == null) {
            return NONE;
        }
        try {
            return of(YamlReader.readAll(TextFile.readUtf8(file)));
        } catch (IOException e) {
            throw new InvalidFlagException(flag + ": " + e.getMessage());
        } catch (StatusException | IllegalArgumentException e) {
            throw new InvalidFlagException(flag + ": " + file + ": " + e.getMessage());
        }
    }

    /** @throws IllegalArgumentException with the path of the invalid field */
    static BehaviorFile of(List<JsonNode> documents) {
        if (documents.isEmpty()) {
            throw new IllegalArgumentException("the file is empty");
        }
        BehaviorRules rules = BehaviorRules.NONE;
        List<Stage> stages = new ArrayList<>();
        for (JsonNode document : documents) {
            String version = document.path("apiVersion").asString("");
            String kind = document.path("kind").asString("");
            if (version.equals(BehaviorRules.API_VERSION) && kind.equals(BehaviorRules.KIND)) {
                if (rules != BehaviorRules.NONE) {
                    throw new IllegalArgumentException("only one document may be of kind " + kind);
                }
                rules = BehaviorRules.of(document);
            } else if (version.equals(StageReader.API_VERSION) && kind.equals(StageReader.KIND)) {
                stages.add(StageReader.read(document));
            } else {
                throw new IllegalArgumentException("expected kind " + BehaviorRules.KIND + " of "
                        + BehaviorRules.API_VERSION + " or " + StageReader.KIND + " of " + StageReader.API_VERSION
                        + ", found \"" + kind + "\" of \"" + version + "\"");
            }
        }
        BehaviorFile file = new BehaviorFile(rules, List.copyOf(stages));
        if (rules != BehaviorRules.NONE && !file.stages("Pod").isEmpty()) {
            throw new IllegalArgumentException("rules have no effect beside stages for pods");
        }
        return file;
    }

    /** Returns the stages for a kind of the core group. */
    List<Stage> stages(String kind) {
        return stages.stream().filter(stage -> stage.kind().equals(GroupVersionKind.of("v1", kind))).toList();
    }
}
