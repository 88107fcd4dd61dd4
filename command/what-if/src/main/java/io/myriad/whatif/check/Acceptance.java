package io.myriad.whatif.check;

/**
 * An entry of the file of accepted findings.
 *
 * @param object as in the report, with or without the namespace; empty for a finding without an object
 */
public record Acceptance(Code code, String object, String reason) {
    boolean covers(Finding finding) {
        return finding.code() == code
                && (finding.object().equals(object) || finding.object().replaceFirst(" [^ /]*/", " ").equals(object));
    }
}
