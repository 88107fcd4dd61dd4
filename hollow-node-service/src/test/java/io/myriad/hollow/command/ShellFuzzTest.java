package io.myriad.hollow.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.interpreter.shell.ScriptCase;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** Scripts as the command of a pod: variable references, the parser, the interpreter and all programs. */
class ShellFuzzTest extends FuzzTarget {
    /** Sets {@code x} to 16,384 copies of {@code $1}. */
    private static final String LONG = "long() { x=$1; for i in $(seq 14); do x=$x$x; done; }; ";

    @Override
    protected void accept(byte[] input) {
        ObjectNode container = PodInterpreterTest.container("c", text(input), "");
        container.withArray("/livenessProbe/exec/command").add("cat").add("/tmp/f");

        PodOutcome outcome = PodInterpreter.individual(PodInterpreterTest.pod("Never", container),
                TestContainer.OBJECTS,
                () -> {});

        assertThat(outcome.of("c", 0).termination().at(1_000)).isNotNull();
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
                "long a; echo $x | grep -E '(a*)*(a|aa){1,900}b'", "long '\\('; grep $x /etc/hosts",
                "long '[[:'; grep -w $x /etc/hosts", "long a; while :; do echo $x | base64 | base64 -d; done",
                "while :; do tar cz /etc | tar xz -C /tmp; done",
                "while :; do cp -r /data /data2; mv /data2 /data/$((i+=1)); done",
                "while :; do sleep 9 & kill $!; done", "f() { f & f; }; f", "long 'env '; $x true",
                "long 'timeout 1 '; $x sleep 9", "while :; do trap \"exit $((i+=1))\" TERM; sleep $i; done",
                "while :; do echo $((i+=1)) >>/tmp/f; sleep 1; done & tail -f /tmp/f",
                "f() { f; g; }; g() { f; }; while :; do if x; then f; fi; i=$((i+1)); done",
                "f() { : ${a:-${a:-${a:-${a:-$(f)}}}}; }; f").map(script -> LONG + script);
        Stream<String> nested = Stream.of("! ".repeat(30_000) + "true", "$(".repeat(30_000) + ")",
                "if :; then :; " + "elif :; then :; ".repeat(4_000) + "fi", "\\\n", "$(PATH)".repeat(9_000));
        try {
            return Stream.of(ScriptCase.all().map(ScriptCase::script), costly, nested)
                    .flatMap(scripts -> scripts).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
