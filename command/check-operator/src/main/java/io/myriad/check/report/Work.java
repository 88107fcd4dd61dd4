package io.myriad.check.report;

import java.util.List;

/**
 * What the operator has done in the first clean run. Its components are fields of the JSON output.
 *
 * @param created the objects that it has created
 * @param changed the other objects that it has changed or deleted
 * @param errors the first distinct errors in its log
 * @param errorLines the number of all lines with errors
 */
public record Work(List<String> created, List<String> changed, List<String> errors, long errorLines) {}
