package io.myriad.interpreter.shell;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.myriad.interpreter.shell.process.ContainerInfo;
import io.myriad.interpreter.shell.process.ExitStatus;
import io.myriad.interpreter.shell.process.HaltException;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.NotSimulatedException;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.ProgramTime;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.process.ShellException;
import io.myriad.interpreter.shell.tool.Options;

/** Programs that show or control a process: its environment, its user and its time. */
final class ProcessPrograms {
    private static final Pattern INTERVAL = Pattern.compile("([0-9]+\\.?[0-9]*+|\\.[0-9]+)([smhd]?)");
    private static final int INTERVAL_LENGTH_MAX = 40;
    private static final Map<String, Integer> SECONDS = Map.of("m", 60, "h", 3_600, "d", 86_400);
    /** The users and groups that have the same name in most images. */
    private static final Map<Long, String> NAMES = Map.of(0L, "root", 65_534L, "nobody");
    private static final int SLEEP_WORK = 10;
    /** The exit code of GNU's timeout. That of busybox becomes the program, and so dies from the signal. */
    private static final int TIMED_OUT = 124;

    private ProcessPrograms() {}

    /** Implements {@code env}: prints the environment, or runs a program with additional variables. */
    static int env(Invocation invocation) throws IOException, InterruptedException {
        Map<String, String> environment = invocation.environment().get();
        List<String> words = invocation.arguments();
        for (; !words.isEmpty() && words.getFirst().indexOf('=') > 0; words = words.subList(1, words.size())) {
            String[] assignment = words.getFirst().split("=", 2);
            environment.put(assignment[0], assignment[1]);
        }
        if (words.isEmpty()) {
            return printAll(invocation, environment);
        }
        if (words.getFirst().startsWith("-")) {
            throw invocation.unknown(words.getFirst());
        }
        invocation.budget().allocate(environment.size() * 32L);
        return Launcher.run(invocation.replacedWith(words, () -> new LinkedHashMap<>(environment), invocation.init()));
    }

    private static int printAll(Invocation invocation, Map<String, String> environment) throws IOException {
        ContainerInfo container = invocation.sandbox().container;
        container.serviceVariables().forEach(environment::putIfAbsent);
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            invocation.print(variable.getKey() + "=" + variable.getValue() + "\n");
        }
        return invocation.print(container.isShared() ? Placeholder.PER_POD : invocation.sandbox().otherVariables());
    }

    static int printEnvironment(Invocation invocation) throws IOException {
        Map<String, String> environment = invocation.environment().get();
        if (invocation.arguments().isEmpty()) {
            return printAll(invocation, environment);
        }
        int code = 0;
        for (String name : invocation.arguments()) {
            String value = environment.containsKey(name)
                    ? environment.get(name)
                    : invocation.sandbox().container.implicitVariable(name);
            value = value == null ? invocation.sandbox().imageVariable(name) : value;
            if (value != null && !environment.containsKey(name)) {
                invocation.sandbox().require(value);
            }
            code = value == null ? 1 : code | invocation.print(value + "\n");
        }
        return code;
    }

    static int hostname(Invocation invocation) throws IOException {
        if (!invocation.arguments().isEmpty()) {
            throw invocation.unknown(invocation.arguments().getFirst());
        }
        return invocation.print(invocation.sandbox().container.hostname() + "\n");
    }

    private static long user(Invocation invocation) {
        ContainerInfo container = invocation.sandbox().container;
        if (container.userId() < 0 && !container.isBusybox()) {
            invocation.sandbox().unsupported("the image's user");
        }
        return Math.max(0, container.userId());
    }

    static int whoAmI(Invocation invocation) throws IOException {
        long user = user(invocation);
        if (NAMES.containsKey(user)) {
            return invocation.print(NAMES.get(user) + "\n");
        }
        if (!invocation.sandbox().container.isBusybox()) {
            invocation.sandbox().unsupported("the image's user");
        }
        return invocation.fail(1, "unknown uid " + user);
    }

    /** Implements {@code id}, with {@code -u}, {@code -g} and {@code -G}. */
    static int id(Invocation invocation) throws IOException {
        Options options = Options.parse(invocation, "ugG");
        if (!options.operands().isEmpty()) {
            throw invocation.unknown(options.operands().getFirst());
        }
        long user = user(invocation);
        ContainerInfo container = invocation.sandbox().container;
        if (container.hasUnknownImage() && !options.has('u')
                && !(options.has('g') && container.groupId() >= 0)) {
            // The image's /etc/passwd and /etc/group give the user names and further groups.
            invocation.print(invocation.sandbox().predicts() ? Placeholder.UNKNOWN : "");
        }
        List<Long> groups = container.groups();
        if (options.has('u') || options.has('g')) {
            return invocation.print((options.has('u') ? user : groups.getFirst()) + "\n");
        }
        if (options.has('G')) {
            return invocation.print(groups.stream().map(String::valueOf).collect(Collectors.joining(" ")) + "\n");
        }
        return invocation.print("uid=" + named(user) + " gid=" + named(groups.getFirst()) + " groups="
                + groups.stream().map(ProcessPrograms::named).collect(Collectors.joining(",")) + "\n");
    }

    private static String named(long id) {
        return NAMES.containsKey(id) ? id + "(" + NAMES.get(id) + ")" : Long.toString(id);
    }

    static int sleep(Invocation invocation) throws IOException, InterruptedException {
        invocation.budget().spend(SLEEP_WORK);
        if (invocation.arguments().isEmpty()) {
            return invocation.fail(1, "missing operand");
        }
        Duration total = Duration.ZERO;
        for (String word : invocation.arguments()) {
            String likely = Placeholder.strip(word); // as in ${DURATION:-30}
            if (invocation.sandbox().isUndecided(word) && !isInterval(likely)) {
                throw new NotSimulatedException();
            }
            total = total.plus(interval(likely));
        }
        invocation.sandbox().sleep(total.compareTo(ProgramTime.FOREVER) < 0 ? total : ProgramTime.FOREVER);
        return 0;
    }

    private static boolean isInterval(String word) {
        return isForever(word) || (word.length() <= INTERVAL_LENGTH_MAX && INTERVAL.matcher(word).matches());
    }

    private static boolean isForever(String word) {
        return word.equalsIgnoreCase("infinity") || word.equalsIgnoreCase("inf");
    }

    private static Duration interval(String word) throws ShellException {
        if (isForever(word)) {
            return ProgramTime.FOREVER;
        }
        Matcher interval = INTERVAL.matcher(word);
        if (word.length() > INTERVAL_LENGTH_MAX || !interval.matches()) {
            throw new ShellException("invalid number '" + word + "'");
        }
        double millis = 1_000 * Double.parseDouble(interval.group(1)) * SECONDS.getOrDefault(interval.group(2), 1);
        return Duration.ofMillis(Math.min((long) millis, ProgramTime.FOREVER.toMillis()));
    }

    /** Implements the entrypoint of the pause image. */
    static int pause(Invocation invocation) throws InterruptedException {
        if (invocation.init()) {
            invocation.sandbox().signals.exitOnTerm();
        }
        invocation.sandbox().sleep(ProgramTime.FOREVER);
        return 0;
    }

    /** Implements {@code timeout}, which can stop a program while it sleeps. */
    static int timeout(Invocation invocation) throws IOException, InterruptedException {
        Sandbox sandbox = invocation.sandbox();
        List<String> words = invocation.arguments();
        if (words.size() < 2 || words.getFirst().startsWith("-")) {
            throw invocation.unknown(words.isEmpty() ? "without arguments" : words.getFirst());
        }
        sandbox.require(words.getFirst());
        Duration limit = interval(words.getFirst());
        boolean replaces = sandbox.container.isBusybox();
        Invocation program = invocation.replacedWith(words.subList(1, words.size()), invocation.environment(),
                replaces && invocation.init());
        Instant outer = sandbox.deadline();
        Instant own = sandbox.time().instant().plus(limit);
        if (limit.isZero() || program.init() || own.isAfter(outer)) {
            return Launcher.run(program); // process 1 ignores the signal
        }
        sandbox.setDeadline(own);
        try {
            return Launcher.run(program);
        } catch (HaltException e) {
            if (e.reason() != HaltException.Reason.TIMED_OUT) {
                throw e;
            }
            return replaces ? ExitStatus.TERMINATED : TIMED_OUT;
        } finally {
            sandbox.setDeadline(outer);
        }
    }
}
