package io.myriad.whatif.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.files.TextFile;
import io.myriad.local.cluster.ClusterDirectory;

/**
 * The flags of {@code what-if}, as a file in the directory of the copy. A flag that was not given is empty.
 *
 * @param source the arguments of an {@code ImportSource}
 * @param pools the text of a file of kind NodePools
 * @param command the command line, for the HTML report; empty if there is none
 * @param kubernetesVersion the copy's version; empty for the nearest to its source's
 */
public record WhatIfRequest(List<String> source, List<String> lose, List<String> remove, List<String> drain,
        Map<String, Integer> addNodes, List<String> apply, Upgrade upgrade, String loseEach, String pools,
        String poolLabel, List<String> fitPools, List<String> assume, boolean failOnNew, long waitMillis,
        boolean json, String command, String kubernetesVersion) {
    /**
     * The flags of an upgrade.
     *
     * @param surge a number of nodes or a percentage, like {@code maxUnavailable}
     */
    public record Upgrade(List<String> nodes, String surge, String maxUnavailable, String surgeZone, String pool) {}

    public static WhatIfRequest read(ClusterDirectory copy) throws IOException {
        return JsonMapper.shared().readValue(Files.readAllBytes(file(copy)), WhatIfRequest.class);
    }

    public void write(ClusterDirectory copy) throws IOException {
        TextFile.replace(file(copy), JsonMapper.shared().writeValueAsString(this));
    }

    private static Path file(ClusterDirectory copy) {
        return copy.root().resolve("request.json");
    }
}
