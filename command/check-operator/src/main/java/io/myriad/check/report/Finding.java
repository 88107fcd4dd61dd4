package io.myriad.check.report;

import org.jspecify.annotations.Nullable;

import io.myriad.check.launch.Check;
import io.myriad.check.launch.Excerpt;
import io.myriad.check.model.ObjectKey;
import io.myriad.throwaway.findings.AcceptFile;
import io.myriad.throwaway.findings.Acceptance;

/**
 * A bug that a check has seen.
 *
 * @param subject identifies it across runs
 * @param object the object or collection that it is about; null if there is no single one
 */
public record Finding(String subject, @Nullable ObjectKey object, String message, Excerpt excerpt) {
    /** Returns the code of a check's findings in the file of accepted findings. */
    public static String code(Check check) {
        return AcceptFile.OPERATOR + check.text();
    }

    public Finding about(ObjectKey newObject) {
        return new Finding(subject, newObject, message, excerpt);
    }

    /** Returns what the entries of the file of accepted findings are compared with. Its kind is the resource. */
    public Acceptance.Subject asSubjectOf(Check check) {
        return new Acceptance.Subject(code(check), object == null
                ? ""
                : object.groupResource() + " " + (object.namespace().isEmpty() ? "" : object.namespace() + "/")
                        + object.name(),
                message);
    }
}
