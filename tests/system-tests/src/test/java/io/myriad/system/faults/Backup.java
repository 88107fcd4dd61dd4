package io.myriad.system.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipFile;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.system.MyriadCommand;

/** A snapshot of the cluster, with its revision. */
record Backup(FaultyCluster cluster, Path file, long revision) {
    static Backup save(FaultyCluster cluster) throws IOException, InterruptedException {
        Path file = cluster.home().resolve("snapshot.zip");
        Files.deleteIfExists(file);
        cluster.myriad().run("snapshot", "save", file.toString());
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return new Backup(cluster, file, JsonMapper.shared()
                    .readTree(zip.getInputStream(zip.getEntry("snapshot.json"))).path("revision").longValue());
        }
    }

    /** Restores it, with a limit for each of the command's waits. */
    MyriadCommand.Result restore(String wait) throws IOException, InterruptedException {
        return cluster.myriad().call("snapshot", "restore", file.toString(), "--wait", wait);
    }
}
