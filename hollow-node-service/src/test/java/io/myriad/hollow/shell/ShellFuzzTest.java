package io.myriad.hollow.shell;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import io.myriad.hollow.program.Budget;
import io.myriad.hollow.program.LimitException;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** Scripts as the command of a pod: variable references, the parser, the interpreter and all programs. */
class ShellFuzzTest extends FuzzTarget {
    /** Sets {@code x} to 16,384 copies of {@code $1}. */
    private static final String LONG = "long() { x=$1; for i in $(seq 14); do x=$x$x; done; }; ";

    @Override
    protected void accept(byte[] input) {
        try {
            CommandRun.of(List.of("sh", "-c", text(input)), new ScriptsTest.EmptyContainer(), Instant.EPOCH,
                    new Budget(CommandRun.WORK_MAX));
        } catch (LimitException tooLong) {
            assertThat(tooLong.limit()).isEqualTo(LimitException.Limit.ENVIRONMENT);
        }
    }

    @Override
    protected List<String> examples() {
        Stream<String> costly = Stream.of("long a; case $x$x in *${x}b) ;; esac", "long '( '; test $x a",
                "long '! '; test $x a", "long '[[:'; case $x in *$x) ;; esac", "long '++a+'; echo $((${x}1))",
                "long c; while :; do sh -$x! ; done", "long a; IFS=$x; long b; while :; do : $x; done",
                "long %9999s; printf $x", "long 0; printf %${x}s $(seq 9999)", "long 'a '; read $x <<E\n$x\nE",
                "long 'a '; set -- $x; while :; do : ${#@}; shift 0; done",
                "long a; echo $x >/tmp/f; while :; do cat /tmp/f; tar cf - /tmp; done >/dev/null",
                "long '${a:-'; y=$x; long '}'; eval \": $y$x\"", "long %N; while :; do date +$x; done",
                "mkdir /tmp/a /tmp/b; long '/*/..'; echo /tmp$x", "long a; mkdir -p /$x; tar cf - /",
                "x='sh -c \"$x\"'; export x; sh -c \"$x\"", "while :; do sleep 999999999d; done",
                "f() { : ${a:-${a:-${a:-${a:-$(f)}}}}; }; f").map(script -> LONG + script);
        Stream<String> nested = Stream.of("! ".repeat(30_000) + "true", "$(".repeat(30_000) + ")",
                "if :; then :; " + "elif :; then :; ".repeat(4_000) + "fi", "\\\n", "$(PATH)".repeat(9_000));
        try {
            return Stream.of(ScriptsTest.cases().map(ScriptsTest.Case::script), costly, nested)
                    .flatMap(scripts -> scripts).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
