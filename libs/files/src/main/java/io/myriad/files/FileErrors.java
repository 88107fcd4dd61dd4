package io.myriad.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/** Describes I/O errors to the user: the message of a Java exception is often only a file name. */
public final class FileErrors {
    private static final String NO_SPACE = "no space left on device: free some disk space";

    private FileErrors() {}

    /** Returns a one-line description of the error. */
    public static String describe(IOException failure) {
        if (failure instanceof FileSystemException file && file.getFile() != null) {
            return file.getFile() + ": " + reason(file);
        }
        String message = failure.getMessage();
        if (message == null || message.isBlank()) {
            return "I/O error (" + failure.getClass().getSimpleName() + ")";
        }
        return message.equals("No space left on device") ? NO_SPACE : message;
    }

    private static String reason(FileSystemException failure) {
        return switch (failure) {
            case AccessDeniedException denied -> "permission denied";
            case NoSuchFileException missing -> Files.isSymbolicLink(Path.of(missing.getFile()))
                    ? "is a link to a file that does not exist"
                    : "no such file or directory";
            case FileAlreadyExistsException there -> Files.isDirectory(Path.of(there.getFile()))
                    ? "already exists"
                    : "exists and is not a directory";
            case NotDirectoryException other -> "is not a directory";
            case DirectoryNotEmptyException full -> "the directory is not empty";
            default -> {
                String reason = failure.getReason() == null ? "I/O error" : failure.getReason();
                yield reason.contains("No space left") ? NO_SPACE : reason;
            }
        };
    }
}
