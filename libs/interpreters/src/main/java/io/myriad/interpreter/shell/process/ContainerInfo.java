package io.myriad.interpreter.shell.process;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/** What programs can learn about the container in which they run. A text may contain a {@link Placeholder}. */
public interface ContainerInfo {
    /** Whether this stands for all pods with the same spec, and has placeholders for what differs between them. */
    boolean isShared();

    /** Returns the host name. */
    String hostname();

    // ---- image

    /** Whether the image is busybox, whose files and user are known. */
    boolean isBusybox();

    /** Whether the image is the official busybox. Other vendors' builds may have more programs. */
    boolean isOfficialBusybox();

    /** Whether nothing is known about the image's files, users and variables. */
    boolean hasUnknownImage();

    /**
     * Whether neither the image nor a volume can have a program of this name.
     *
     * @param searchPath supplies the value of {@code PATH}, or null; lazy because that copies the environment
     */
    boolean lacksProgram(String name, Supplier<@Nullable String> searchPath);

    // ---- files

    /** Returns the absolute path of the directory in which processes start. */
    String workingDirectory();

    /** Whether processes start in a directory that only the image names. */
    boolean hasUnknownWorkingDirectory();

    /** Whether only volumes are writable. */
    boolean hasReadOnlyRoot();

    // ---- user

    /** Returns the ID of the user, or -1 if the image decides it. */
    long userId();

    /** Returns the ID of the user's primary group, or -1 if the image decides it. */
    long groupId();

    /** Returns the IDs of the user's groups, starting with the primary one. */
    List<Long> groups();

    // ---- environment

    /** Returns a copy of the variables in order of definition, without the {@linkplain #serviceVariables Services}. */
    Map<String, String> environment();

    /** Returns the variables for Services, which are read only when a command asks for them. */
    Map<String, String> serviceVariables();

    /** Returns the value of a variable that {@link #environment} lacks, or null if it is unset. */
    @Nullable
    String implicitVariable(String name);

    /** Whether a real container may have variables that this one lacks. */
    boolean mayHaveOtherVariables();
}
