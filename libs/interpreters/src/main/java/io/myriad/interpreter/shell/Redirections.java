package io.myriad.interpreter.shell;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.file.FileException;
import io.myriad.interpreter.shell.file.FilePaths;
import io.myriad.interpreter.shell.process.NotSimulatedException;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.syntax.Command.Redirection;

/** The I/O redirections of one command. */
final class Redirections implements AutoCloseable {
    private static final int DESCRIPTOR_MAX = 2;

    private final Interpreter shell;
    private final boolean stay;
    private final InputStream inBefore;
    private final OutputStream outBefore;
    private final OutputStream errBefore;
    private boolean unknownTarget;

    /** @param stay whether the redirections remain in effect after the command */
    Redirections(Interpreter shell, boolean stay) {
        this.shell = shell;
        this.stay = stay;
        this.inBefore = shell.in;
        this.outBefore = shell.out;
        this.errBefore = shell.err;
    }

    /** Whether a prediction has assumed that a file can be opened. */
    boolean hasUnknownTarget() {
        return unknownTarget;
    }

    /** Applies the redirections. Returns an error message, or empty on success. */
    String apply(List<Redirection> redirections) throws IOException, InterruptedException {
        for (Redirection redirection : redirections) {
            String problem = apply(redirection, Expansion.text(shell, redirection.target()));
            if (!problem.isEmpty()) {
                return problem;
            }
        }
        return "";
    }

    private String apply(Redirection redirection, String target) throws IOException {
        int descriptor = redirection.descriptor();
        boolean reads = redirection.kind() == Redirection.Kind.READ || redirection.kind() == Redirection.Kind.DOCUMENT;
        if (descriptor > DESCRIPTOR_MAX || reads != (descriptor == 0)) {
            return badDescriptor(Integer.toString(descriptor));
        }
        return switch (redirection.kind()) {
            case DOCUMENT -> read(FileEntry.file(target, 0));
            case READ -> open(target);
            case DUPLICATE -> target.equals("1") || target.equals("2")
                    ? write(descriptor, target.equals("1") ? shell.out : shell.err)
                    : badDescriptor(target);
            case WRITE, APPEND -> switch (target) {
                case "/dev/stdout", "/proc/1/fd/1" -> write(descriptor, shell.out);
                case "/dev/stderr", "/proc/1/fd/2" -> write(descriptor, shell.err);
                default -> create(descriptor, target, redirection.kind() == Redirection.Kind.APPEND);
            };
        };
    }

    private String badDescriptor(String descriptor) {
        shell.sandbox.unsupported("file descriptor " + descriptor);
        return descriptor + ": Bad file descriptor";
    }

    private String open(String name) {
        try {
            shell.sandbox.require(name);
            return read(shell.sandbox.files.load(FilePaths.absolute(shell.directory, name)));
        } catch (FileException e) {
            return "can't open " + name + ": "
                    + (e.reason().equals(FileException.MISSING) ? "no such file" : e.reason());
        } catch (NotSimulatedException e) {
            unknownTarget = true;
            shell.in = new ByteArrayInputStream(Sandbox.bytes(Placeholder.UNKNOWN));
            return "";
        }
    }

    private String read(FileEntry content) {
        if (stay) {
            shell.retain(content.size());
        }
        shell.in = content.open();
        return "";
    }

    private String write(int descriptor, OutputStream to) {
        if (descriptor == 1) {
            shell.out = to;
        } else {
            shell.err = to;
        }
        return "";
    }

    private String create(int descriptor, String name, boolean appends) throws IOException {
        Sandbox sandbox = shell.sandbox;
        String path = FilePaths.absolute(shell.directory, name);
        if (sandbox.isUndecided(path) || sandbox.predicts() && path.matches("/(dev/(tcp|udp|fd)|proc|sys)/.*")) {
            sandbox.assume("file \"" + path + "\"");
            return writeUnknown(descriptor);
        }
        try {
            return write(descriptor, sandbox.files.create(path, appends, FileEntry.FILE_MODE));
        } catch (FileException e) {
            return "can't create " + name + ": "
                    + (e.reason().equals(FileException.MISSING) ? "nonexistent directory" : e.reason());
        } catch (NotSimulatedException e) {
            return writeUnknown(descriptor);
        }
    }

    private String writeUnknown(int descriptor) throws FileException {
        shell.sandbox.files.markUnknownWrites();
        unknownTarget = true;
        return write(descriptor, OutputStream.nullOutputStream());
    }

    @Override
    public void close() {
        if (!stay) {
            shell.in = inBefore;
            shell.out = outBefore;
            shell.err = errBefore;
        }
    }
}
