package io.myriad.importer.source;

/** What a file in a directory or an archive is to the import. */
sealed interface FileRole {
    /** It has objects of the cluster. */
    record Resources(PathHint hint) implements FileRole {}

    /** It has the errors that a support bundle's collector got for a resource. */
    record CollectorErrors(String resource) implements FileRole {}

    /** It has the Backup object of a Velero backup. */
    record BackupSpec() implements FileRole {}

    /** It is the archive with the objects of a Velero backup. */
    record BackupContents() implements FileRole {}

    /** It repeats another file in another version or format. */
    record Repetition() implements FileRole {}

    /** It has no objects of the cluster. */
    record Other(String remark) implements FileRole {}
}
