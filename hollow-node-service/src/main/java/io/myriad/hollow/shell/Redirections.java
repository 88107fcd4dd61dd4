package io.myriad.hollow.shell;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.shell.Command.Redirection;

/** The I/O redirections of one command. Output files are written when the command finishes. */
final class Redirections implements AutoCloseable {
    private static final int DESCRIPTOR_MAX = 2;

    private final Interpreter shell;
    private final boolean stay;
    private final InputStream inBefore;
    private final OutputStream outBefore;
    private final OutputStream errBefore;
    private final Map<String, Buffer> written = new LinkedHashMap<>();
    private final List<Buffer> buffers = new ArrayList<>(0);

    /** @param stay whether the redirections remain in effect after the command */
    Redirections(Interpreter shell, boolean stay) {
        this.shell = shell;
        this.stay = stay;
        this.inBefore = shell.in;
        this.outBefore = shell.out;
        this.errBefore = shell.err;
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
            case DOCUMENT -> read(Sandbox.bytes(target), target);
            case READ -> read(target.equals("/dev/null")
                    ? new byte[0]
                    : shell.sandbox.load(Invocation.absolute(shell.directory, target)), target);
            case DUPLICATE -> target.equals("1") || target.equals("2")
                    ? write(descriptor, target.equals("1") ? shell.out : shell.err)
                    : badDescriptor(target);
            case WRITE, APPEND -> switch (target) {
                case "/dev/null" -> write(descriptor, OutputStream.nullOutputStream());
                case "/dev/stdout" -> write(descriptor, shell.out);
                case "/dev/stderr" -> write(descriptor, shell.err);
                default -> create(descriptor, target, redirection.kind() == Redirection.Kind.APPEND);
            };
        };
    }

    private String badDescriptor(String descriptor) {
        shell.sandbox.markUnsupported();
        return descriptor + ": Bad file descriptor";
    }

    private String read(byte @Nullable [] content, String name) {
        if (content == null) {
            return "cannot open " + name + ": No such file";
        }
        if (stay) {
            shell.retain(content.length);
        }
        shell.in = new ByteArrayInputStream(content);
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
        String path = Invocation.absolute(shell.directory, name);
        byte[] before = appends ? shell.sandbox.files().get(path) : null;
        Buffer file = new Buffer(shell.budget);
        buffers.add(file);
        file.write(before == null ? new byte[0] : before);
        try {
            shell.sandbox.write(path, file.content());
        } catch (IOException e) {
            return "cannot create " + name + ": " + e.getMessage();
        }
        written.put(path, file);
        return write(descriptor, file);
    }

    @Override
    public void close() throws IOException {
        if (stay) {
            if (!written.isEmpty()) {
                shell.sandbox.markUnsupported(); // not simulated: the files would have to be up to date after every write
            }
            return;
        }
        shell.in = inBefore;
        shell.out = outBefore;
        shell.err = errBefore;
        buffers.forEach(Buffer::close);
        for (Map.Entry<String, Buffer> file : written.entrySet()) {
            shell.sandbox.write(file.getKey(), file.getValue().content());
        }
    }
}
