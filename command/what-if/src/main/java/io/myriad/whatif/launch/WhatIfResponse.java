package io.myriad.whatif.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.files.TextFile;
import io.myriad.local.cluster.ClusterDirectory;

/**
 * The result of {@code what-if}, as a file in the directory of the copy. The program's own exit code cannot carry the
 * verdict, since a JVM that runs out of memory also exits with 3.
 *
 * @param output the report as text or JSON
 * @param html the report as a page; empty unless it was requested
 */
public record WhatIfResponse(int exitCode, String output, String html) {
    public static WhatIfResponse read(ClusterDirectory copy) throws IOException {
        JsonFactory unlimited = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
                .build();
        return new JsonMapper(unlimited).readValue(Files.readAllBytes(file(copy)), WhatIfResponse.class);
    }

    public void write(ClusterDirectory copy) throws IOException {
        TextFile.replace(file(copy), JsonMapper.shared().writeValueAsString(this));
    }

    private static Path file(ClusterDirectory copy) {
        return copy.root().resolve("response.json");
    }
}
