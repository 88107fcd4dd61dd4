package io.myriad.importer.copy;

import java.util.List;
import java.util.Set;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.importer.launch.ImportReport;

/**
 * A cluster that has been read.
 *
 * @param registrations the webhook configurations and the APIServices of extension servers, without their CA bundles.
 *            They are not among the objects, so the copy never calls them
 * @param assumed the objects that the source lacks, and for which the copy has placeholders
 */
public record Copy(CopiedObjects objects, ImportReport report, Gaps gaps, List<ObjectNode> registrations,
        Set<Key> assumed) {}
