package io.myriad.interpreter.shell;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;

import io.myriad.interpreter.shell.process.ExitStatus;
import io.myriad.interpreter.shell.process.IdleDetector;
import io.myriad.interpreter.shell.process.JumpException;
import io.myriad.interpreter.shell.process.JumpException.Target;
import io.myriad.interpreter.shell.process.NotSimulatedException;
import io.myriad.interpreter.shell.process.ProgramTime;
import io.myriad.interpreter.shell.syntax.Command;
import io.myriad.interpreter.shell.syntax.Pattern;
import io.myriad.interpreter.shell.syntax.Word;

/**
 * The conditionals and loops of one shell. If a prediction cannot tell which way they go, it passes over them as
 * {@link SkippedCode}. Not thread-safe.
 */
final class ControlFlow {
    private final Interpreter shell;
    private int loops;

    ControlFlow(Interpreter shell) {
        this.shell = shell;
    }

    boolean isInLoop() { return loops > 0; }

    private int skip(List<Command> commands) throws IOException {
        new SkippedCode(shell, commands).skip();
        return ExitStatus.UNDECIDED;
    }

    int negate(Command.Not not) throws IOException, InterruptedException {
        int status = shell.test(not.command());
        return !ExitStatus.isKnown(status) ? ExitStatus.UNDECIDED : status == 0 ? 1 : 0;
    }

    int andOr(Command.AndOr either) throws IOException, InterruptedException {
        int first = shell.test(either.first());
        if (first == ExitStatus.UNDECIDED) {
            return skip(List.of(either.second()));
        }
        if (first == ExitStatus.ASSUMED && !either.afterSuccess()
                && new SkippedCode(shell, List.of(either.second())).has(SkippedCode.Effect.LEAVES)) {
            throw new NotSimulatedException(); // the script may be waiting for the program to fail
        }
        return ExitStatus.isFailure(first) == either.afterSuccess() ? first : shell.run(either.second());
    }

    int branch(Command.If choice) throws IOException, InterruptedException {
        int status = shell.test(choice.condition());
        return ExitStatus.isKnown(status)
                ? shell.run(status == 0 ? choice.then() : choice.otherwise())
                : skip(List.of(choice.then(), choice.otherwise()));
    }

    int choose(Command.Case choice) throws IOException, InterruptedException {
        String subject = Expansion.text(shell, choice.subject());
        for (Command.Branch branch : choice.branches()) {
            for (Word word : branch.patterns()) {
                String pattern = Expansion.pattern(shell, word);
                if (shell.sandbox.isUndecided(shell.placeholderIn(subject) + shell.placeholderIn(pattern))) {
                    return skip(List.of(choice));
                }
                if (Pattern.matches(pattern, subject, shell.budget)) {
                    return shell.run(branch.body());
                }
            }
        }
        return 0;
    }

    /** Runs a {@code while} or {@code until} loop. One that waits for an unknown condition is assumed to end at once. */
    int loop(Command.Loop loop) throws IOException, InterruptedException {
        IdleDetector detector = new IdleDetector(shell.sandbox);
        try {
            return repeat(() -> {
                detector.iterate();
                int status = shell.test(loop.condition());
                if (!ExitStatus.isKnown(status)) {
                    new SkippedCode(shell, List.of(loop.body())).forgetState();
                }
                return ExitStatus.isKnown(status) && (status == 0) != loop.until();
            }, loop.body());
        } catch (NotSimulatedException e) {
            if (SkippedCode.isEndless(shell, loop)) {
                shell.sandbox.files.markUnknownWrites();
                shell.sandbox.sleep(ProgramTime.FOREVER);
            }
            throw e;
        }
    }

    int forEach(Command.For loop) throws IOException, InterruptedException {
        List<Word> words = loop.words();
        List<String> all = words == null ? shell.arguments : Expansion.fields(shell, words);
        if (all.stream().anyMatch(shell.sandbox::isUndecided)) {
            return skip(List.of(loop));
        }
        Iterator<String> values = all.iterator();
        return repeat(() -> {
            if (!values.hasNext()) {
                return false;
            }
            shell.set(loop.variable(), values.next());
            return true;
        }, loop.body());
    }

    /** The condition of a loop. */
    private interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    private int repeat(Condition condition, Command body) throws IOException, InterruptedException {
        int last = 0;
        loops++;
        try {
            while (true) {
                try {
                    if (!condition.holds()) {
                        return last;
                    }
                    last = shell.run(body);
                } catch (JumpException e) {
                    boolean leavesLoop = e.target() == Target.END_OF_LOOP || e.target() == Target.NEXT_ROUND;
                    if (!leavesLoop || (e.value() > 1 && loops > 1)) {
                        throw leavesLoop ? new JumpException(e.target(), e.value() - 1) : e;
                    }
                    last = 0;
                    if (e.target() == Target.END_OF_LOOP) {
                        return 0;
                    }
                }
            }
        } finally {
            loops--;
        }
    }
}
