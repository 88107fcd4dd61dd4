package io.myriad.hollow.command;

import java.util.HashSet;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.command.ContainerOutcome.Handler;
import io.myriad.interpreter.shell.process.LogLine;

import static io.myriad.hollow.command.TestContainer.json;
import static org.assertj.core.api.Assertions.assertThat;

class PodInterpreterTest {
    private static final String MOUNTS = """
            'volumeMounts': [{'name': 'data', 'mountPath': '/data'}, {'name': 'config', 'mountPath': '/config'},
             {'name': 'claim', 'mountPath': '/claim'}]""";

    /** Returns a container that mounts an emptyDir, a ConfigMap and a claim. */
    static ObjectNode container(String name, String script, String fields) {
        ObjectNode container = json("{'name': '" + name + "', 'image': 'app', " + MOUNTS + "}")
                .setAll(json("{" + fields + "}"));
        container.putArray("command").add("sh").add("-c").add(script);
        return container;
    }

    static ObjectNode pod(String restartPolicy, JsonNode... containers) {
        ObjectNode pod = json(
                """
                        {'metadata': {'name': 'web-2', 'namespace': 'shop', 'uid': 'u'}, 'spec': {'restartPolicy': '%s',
                         'volumes': [{'name': 'data', 'emptyDir': {}}, {'name': 'config', 'configMap': {'name': 'm', 'defaultMode': 493}},
                          {'name': 'claim', 'persistentVolumeClaim': {'claimName': 'p'}}]}}"""
                        .formatted(restartPolicy));
        for (JsonNode container : containers) {
            pod.withArray(
                    container.path("name").asString().startsWith("init") ? "/spec/initContainers" : "/spec/containers")
                    .add(container);
        }
        return pod;
    }

    private static PodOutcome shared(JsonNode pod) {
        return PodInterpreter.shared(PodInputs.of(pod), () -> {});
    }

    private static PodOutcome outcome(JsonNode pod) {
        PodOutcome shared = shared(pod);
        return shared.needsPod() ? PodInterpreter.individual(pod, TestContainer.OBJECTS, () -> {}) : shared;
    }

    private static ContainerOutcome job(String script, String fields) {
        return outcome(pod("Never", container("c", script, fields))).of("c", 0);
    }

    private static String describe(Ending ending) {
        return switch (ending) {
            case Ending.Exit exit -> (exit.code() + " after " + exit.millis() / 1_000.0 + " " + exit.message()).strip();
            case Ending.Never _ -> "never";
            case Ending.AwaitsStdin _ -> "stdin";
            case Ending.StartError _ -> "start error";
            case Ending.Unknown _ -> "unknown";
        };
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '~', textBlock = """
            echo no input > /dev/termination-log; exit 3              ~ 3 after 0.0 no input
            hostname > /data/f; exit 5                                ~ 5 after 0.0
            echo $HOSTNAME $RANDOM $PPID $(date); env; exit 1         ~ 1 after 0.0
            x=$((RANDOM % 3)); echo "${HOSTNAME%-*}" > /tmp/f; exit 2 ~ 2 after 0.0
            sleep 1m 1.5; sleep .5                                    ~ 0 after 62.0
            sleep 1x                                                  ~ 1 after 0.0
            if true; then                                             ~ 2 after 0.0
            echo a > /config/f                                        ~ 1 after 0.0
            sleep 5 & sleep 3 & wait                                  ~ 0 after 5.0
            (sleep 4; exit 7) & wait $!                               ~ 7 after 4.0
            sleep 4 & sleep 9 & wait -n                               ~ 0 after 4.0
            sleep 900 & sleep 6; kill $!; wait $!                     ~ 143 after 6.0
            sleep 900 &                                               ~ 0 after 0.0
            sleep 9 & while kill -0 $! 2>/dev/null; do sleep 1; done  ~ 0 after 9.0
            (sleep 8; touch /tmp/f) & until [ -f /tmp/f ]; do sleep 1; done ~ 0 after 8.0
            (sleep 8; touch /tmp/f) & kill $!; sleep 9; test -f /tmp/f ~ 1 after 9.0
            while :; do echo $((i+=1)); sleep 1; done & sleep 3; exit 4 ~ 4 after 3.0
            trap 'exit 9' TERM; kill $$$$; sleep 5                    ~ 9 after 0.0
            kill -9 1; exit 2                                         ~ 2 after 0.0
            timeout 6 sleep 900; exit $?                              ~ 124 after 6.0
            timeout 6 sh -c 'while :; do sleep 1; done'; exit $?      ~ 124 after 6.0
            echo a &>/dev/null; exit 3                                ~ 3 after 0.0
            exec >/tmp/log; echo a; grep -q a /tmp/log && exit 6      ~ 6 after 0.0
            printf 'a\\na\\na\\na\\n' | while read x; do sleep 1; done ~ 0 after 4.0
            bash -c 'for i in {1..3} {9..5..2}; do sleep $i; done'    ~ 0 after 27.0
            bash -c 'echo a{b,{c,d}}{1..2} {} {x} "{1,2}"' > /dev/termination-log ~ 0 after 0.0 ab1 ab2 ac1 ac2 ad1 ad2 {} {x} {1,2}
            bash -c 'for i in {1..999999999}; do sleep 1; done'       ~ never
            echo {1..3} > /dev/termination-log                        ~ 0 after 0.0 {1..3}
            sleep 2147483647                                          ~ 0 after 2.147483647E9
            sleep 99999999999999999999                                ~ never
            sleep infinity                                            ~ never
            tail -f /dev/null                                         ~ never
            touch /tmp/f; tail -f /tmp/f                              ~ never
            tail -F /var/log/app.log                                  ~ never
            tail -f /tmp/none                                         ~ 1 after 0.0
            sleep inf & wait                                          ~ never
            while :; do :; done                                       ~ never
            while true; do date; echo $HOSTNAME; sleep 5; done        ~ never
            while true; do i=$((i+1)); sleep 5; done                  ~ never
            cat                                                       ~ 0 after 0.0
            """)
    void predictsACommandForAllReplicas(String script, String expected) {
        PodOutcome outcome = shared(pod("Never", container("c", script, "")));

        assertThat(describe(outcome.of("c", 0).ending())).isEqualTo(expected);
        assertThat(outcome.needsPod()).isFalse();
        assertThat(outcome.of("c", 0).assumption()).isIn("", "file \"/var/log/app.log\" is not simulated");
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '~', textBlock = """
            case $HOSTNAME in *-2) exit 2;; esac                  ~ 2 after 0.0
            exit $((RANDOM % 1 + 4))                              ~ 4 after 0.0
            echo $HOSTNAME > /dev/termination-log                 ~ 0 after 0.0 web-2
            exit $CODE                                            ~ 9 after 0.0
            exit $(CODE)                                          ~ 9 after 0.0
            exit $(cat /config/CODE)                              ~ 9 after 0.0
            /config/run.sh 5                                      ~ 5 after 2.0
            . /config/run.sh                                      ~ 0 after 2.0
            [ "$MY_DB_SERVICE_PORT" = 443 ] && exit 3             ~ 3 after 0.0
            : ${MISSING:?}                                        ~ unknown
            end=$(($(date +%s) + 7)); while [ $(date +%s) -lt $end ]; do sleep 1; done ~ 0 after 7.0
            """)
    void asksForThePodIfItsValuesDecide(String script, String expected) {
        ObjectNode pod = pod("Never", container("c", script, "'envFrom': [{'configMapRef': {'name': 'm'}}]"));

        assertThat(shared(pod).needsPod()).isTrue();
        assertThat(describe(outcome(pod).of("c", 0).ending())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '~', textBlock = """
            nginx                                                       ~ unknown      ~ program "nginx"
            /opt/test                                                   ~ unknown      ~ program "/opt/test"
            wget x; exit 3                                              ~ 3 after 0.0  ~ program "wget"
            set -e; wget x || exit 1; sleep 60                          ~ 0 after 60.0 ~ program "wget"
            wget x; exit $?                                             ~ unknown      ~ program "wget"
            apk add x && tail -f /dev/null                              ~ never        ~ program "apk"
            top                                                         ~ never        ~ program "top"
            top -bn1; exit 3                                            ~ 3 after 0.0  ~ program "top"
            echo a > /tmp/index.html; httpd -f -h /tmp                  ~ never        ~ program "httpd"
            while true; do wget x; done                                 ~ never        ~ program "wget"
            while :; do if curl x; then sleep 9; else sleep 1; fi; done ~ never        ~ program "curl"
            while sleep 1; do [ "$(curl x)" = a ] || echo no; done      ~ never        ~ program "curl"
            until nc -z db 1; do sleep 1; done; exit 4                  ~ 4 after 0.0  ~ program "nc"
            while [ "$(curl x)" != 200 ]; do sleep 1; done              ~ unknown      ~ program "curl"
            while true; do pgrep x || break; sleep 1; done              ~ unknown      ~ program "pgrep"
            for i in 1 2; do if curl x; then exit 0; fi; done; exit 1   ~ unknown      ~ program "curl"
            f() { exit 0; }; if curl x; then f; fi; exit 1              ~ unknown      ~ program "curl"
            if kubectl get x; then exit 1; fi; sleep 5                  ~ 0 after 5.0  ~ program "kubectl"
            ok=; if curl x; then ok=1; fi; [ -n "$ok" ] || exit 1       ~ unknown      ~ program "curl"
            wget -O /tmp/f x; test -f /tmp/f                            ~ unknown      ~ program "wget"
            echo a > /tmp/f; sed -i s/a/b/ /tmp/f; grep b /tmp/f        ~ unknown      ~ program "sed"
            curl x > /tmp/f; [ -s /tmp/f ] && sleep 9                   ~ unknown      ~ program "curl"
            while [ ! -f /tmp/f ]; do fetch; done                       ~ unknown      ~ program "fetch"
            i=0; while [ $i -lt 3 ]; do let i++; done                   ~ unknown      ~ "let"
            [ -f /claim/f ] || exit 1                                   ~ unknown      ~ file "/claim/f"
            cat /etc/os-release; exit 2                                 ~ 2 after 0.0  ~ file "/etc/os-release"
            echo a > /app/f; cd /srv/x; exit 2                          ~ 2 after 0.0  ~ directory "/app"
            for f in /claim/*; do cat $f; done; [ $(id -u) = 0 ]        ~ unknown      ~ a value
            echo ${x/a/b}; exit 1                                       ~ unknown      ~ the script's syntax
            """)
    void statesWhatItAssumes(String script, String expected, String cause) {
        ContainerOutcome outcome = job(script, "");

        assertThat(describe(outcome.ending())).isEqualTo(expected);
        assertThat(outcome.assumption()).startsWith(cause).endsWith(" is not simulated");
    }

    @Test
    void anUnknownProgramOfAServiceMayBeItsServer() {
        ContainerOutcome outcome = outcome(pod("Always", container("c", "touch /tmp/up; serve; rm /tmp/up; exit 1",
                "'readinessProbe': {'exec': {'command': ['cat', '/tmp/up']}}"))).of("c", 0);

        assertThat(outcome.ending()).isEqualTo(new Ending.Unknown("program \"serve\" is not simulated"));
        assertThat(outcome.termination().at(0)).isInstanceOf(Ending.Unknown.class);
        assertThat(outcome.exec(Handler.READINESS, 0)).isInstanceOf(Ending.Unknown.class);
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '~', textBlock = """
            cat /absent  ~ 'image': 'busybox:1.37'                                    ~ 1 after 0.0
            echo a > /f  ~ 'securityContext': {'readOnlyRootFilesystem': true}        ~ 1 after 0.0
            exit $(id -u) ~ 'securityContext': {'runAsUser': 42}                      ~ 42 after 0.0
            echo a > /m  ~ 'terminationMessagePath': '/m'                             ~ 0 after 0.0 a
            echo a; false ~ 'terminationMessagePolicy': 'FallbackToLogsOnError'       ~ 1 after 0.0 a
            echo a       ~ 'terminationMessagePolicy': 'FallbackToLogsOnError'        ~ 0 after 0.0
            read a       ~ 'stdin': true                                              ~ stdin
            cat          ~ 'tty': true                                                ~ stdin
            exit 2       ~ 'stdin': true                                              ~ 2 after 0.0
            """)
    void followsTheContainersSpec(String script, String fields, String expected) {
        assertThat(describe(job(script, fields).ending())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '~', textBlock = """
            curl db                   ~ 127 after 0.0
            sleep 2; curl db || exit 3 ~ 3 after 2.0
            sleep 2; wget db          ~ 0 after 2.0
            sleep 2; umask 077        ~ 0 after 2.0
            sleep 2; wget db; curl db ~ 0 after 2.0
            sleep 2; PATH=/opt curl db ~ 0 after 2.0
            httpd -p 80; exit 2       ~ 2 after 0.0
            """)
    void knowsWhichProgramsBusyboxHas(String script, String expected) {
        ContainerOutcome outcome = job(script, "'image': 'busybox'");

        assertThat(describe(outcome.ending())).isEqualTo(expected);
        assertThat(outcome.assumption().isEmpty()).as("certain").isEqualTo(script.matches("(sleep 2; )?curl.*"));
    }

    @Test
    void aLongLogIsCutToItsTail() {
        Ending ending = job("seq 1000; exit 1", "'terminationMessagePolicy': 'FallbackToLogsOnError'").ending();

        assertThat(((Ending.Exit) ending).message()).startsWith("921\n").endsWith("1000\n");
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '~', textBlock = """
            sleep 900                                                       ~ 5     ~ never
            trap '' TERM; sleep 900 & wait                                  ~ 5     ~ never
            trap 'exit 0' TERM; sleep 900; true                             ~ 5     ~ never
            trap 'exit 3' TERM; sleep 900                                   ~ 5     ~ 3 after 895.0
            trap 'exit 0' SIGTERM; sleep inf & wait                         ~ 5     ~ 0 after 0.0
            trap : TERM INT; sleep infinity & wait                          ~ 5     ~ 143 after 0.0
            trap 'sleep 6; echo bye > /dev/termination-log; exit 1' 15; sleep 900 & wait ~ 5 ~ 1 after 6.0 bye
            trap 'exit 143' TERM; while true; do sleep 10; done             ~ 86403 ~ 143 after 7.0
            trap 'echo no' TERM; while true; do sleep 10; done              ~ 5     ~ never
            trap 'stop=1' TERM; until [ "$stop" ]; do sleep 2; done; sleep 3 ~ 51   ~ 0 after 4.0
            trap 'exit 2' TERM; while :; do :; done                         ~ 5     ~ 2 after 0.0
            trap 'exit 2' TERM; while :; do sleep 60 & wait $!; done        ~ 500   ~ 2 after 0.0
            trap 'exit 2' TERM; tail -f /dev/null                           ~ 5     ~ never
            trap 'exit 2' TERM; exec sleep 900                              ~ 5     ~ never
            trap 'drain; exit 2' TERM; tail -f /dev/null & wait             ~ 5     ~ 2 after 0.0
            sleep 9; trap 'exit 2' TERM; sleep 900 & wait                   ~ 5     ~ never
            sleep 9; trap 'exit 2' TERM; sleep 900 & wait                   ~ 9     ~ 2 after 0.0
            sh -c "trap 'exit 2' TERM; sleep 900 & wait"                    ~ 5     ~ 2 after 0.0
            sh -c "trap 'exit 2' TERM; sleep 900 & wait"; true              ~ 5     ~ never
            pause                                                           ~ 5     ~ 0 after 0.0
            """)
    void predictsTheReactionToSigterm(String script, long second, String expected) {
        assertThat(describe(job(script, "").termination().at(second * 1_000))).isEqualTo(expected);
    }

    @Test
    void aCommandThatIsNotProcessOneDiesFromSigterm() {
        ObjectNode pod = pod("Always", container("c", "sleep 900", ""));
        pod.withObject("/spec").put("shareProcessNamespace", true);

        assertThat(outcome(pod).of("c", 0).termination().at(0)).isEqualTo(new Ending.Exit(0, 143, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/tmp/healthy", "/healthy", "/data/healthy"})
    void aProbeSeesTheFilesOfItsTime(String path) {
        ContainerOutcome outcome = job("sleep 5; touch %s; sleep 30; rm %<s; sleep 600".formatted(path),
                "'livenessProbe': {'exec': {'command': ['cat', '%s']}}".formatted(path));
        Ending missing = new Ending.Exit(0, 1, "cat: can't open '" + path + "': No such file or directory\n");

        assertThat(outcome.exec(Handler.LIVENESS, 4_999)).isEqualTo(missing);
        assertThat(outcome.exec(Handler.LIVENESS, 5_000)).isEqualTo(new Ending.Exit(0, 0, ""));
        assertThat(outcome.nextChange(Handler.LIVENESS, 5_000)).isEqualTo(35_000);
        assertThat(outcome.exec(Handler.LIVENESS, 35_000)).isEqualTo(missing);
        assertThat(outcome.nextChange(Handler.LIVENESS, 35_000)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void theCommandAndItsProbesSeeWhatPostStartWrites() {
        ContainerOutcome outcome = job("until [ -f /tmp/f ]; do sleep 1; done; sleep 9", """
                'lifecycle': {'postStart': {'exec': {'command': ['sh', '-c', 'sleep 3; mkdir /tmp/d && touch /tmp/f']}},
                 'preStop': {'exec': {'command': ['sh', '-c', 'sleep 15; nginx -s quit']}}},
                'readinessProbe': {'exec': {'command': ['test', '-d', '/tmp/d']}}""");

        assertThat(describe(outcome.ending())).isEqualTo("0 after 12.0");
        assertThat(describe(outcome.exec(Handler.POST_START, 0))).isEqualTo("0 after 3.0");
        assertThat(describe(outcome.exec(Handler.PRE_STOP, 0))).isEqualTo("0 after 15.0");
        assertThat(outcome.nextChange(Handler.READINESS, 0)).isEqualTo(3_000);
    }

    @Test
    void anImagesEntrypointMayWriteAnyFile() {
        ObjectNode server = container("server", "", "'readinessProbe': {'exec': {'command': ['cat', '/tmp/up']}}, "
                + "'livenessProbe': {'exec': {'command': ['false']}}");
        server.remove("command");
        PodOutcome outcome = outcome(
                pod("Never", container("c", "until [ -f /data/up ]; do sleep 1; done", ""), server));

        assertThat(outcome.of("c", 0).assumption()).isEqualTo("file \"/data/up\" is not simulated");
        assertThat(outcome.of("server", 0).ending()).isEqualTo(new Ending.Unknown(""));
        assertThat(outcome.of("server", 0).exec(Handler.READINESS, 0)).isInstanceOf(Ending.Unknown.class);
        assertThat(describe(outcome.of("server", 0).exec(Handler.LIVENESS, 0))).isEqualTo("1 after 0.0");
    }

    @Test
    void containersShareTheirVolumesInTime() {
        PodOutcome outcome = outcome(pod("Never",
                container("init", "sleep 100; echo 21 > /data/code; touch /tmp/own", ""),
                container("waits", "until [ -f /data/done ]; do sleep 1; done; touch /data/ack; exit $(cat /data/code)",
                        ""),
                container("works",
                        "sleep 30; touch /data/done; until [ -f /data/ack ]; do sleep 5; done; test -f /tmp/own", "")));

        assertThat(describe(outcome.of("waits", 0).ending())).isEqualTo("21 after 31.0");
        assertThat(describe(outcome.of("works", 0).ending())).isEqualTo("1 after 35.0");
    }

    @Test
    void aRestartKeepsTheVolumesButNotTheContainersOwnFiles() {
        PodOutcome outcome = outcome(pod("OnFailure", container("c",
                "test -f /tmp/f && exit 9; touch /tmp/f; echo x >> /data/runs; exit $((3 - $(wc -l < /data/runs)))",
                "")));

        assertThat(outcome.runs().get("c")).extracting(run -> describe(run.ending())).containsExactly("2 after 0.0",
                "1 after 0.0", "0 after 0.0");
    }

    @Test
    void randomNumbersDifferBetweenPodsAndAgreeWithTheLog() {
        Set<Integer> codes = new HashSet<>();
        for (int i = 0; i < 10; i++) {
            ObjectNode pod = pod("Always", container("c", "n=$((RANDOM % 100)); echo $n; exit $n", ""));
            pod.withObject("/metadata").put("uid", "uid-" + i);
            int code = ((Ending.Exit) outcome(pod).of("c", i).ending()).code();
            codes.add(code);

            assertThat(new TestContainer(pod).replay("c", i).log().lines()).extracting(LogLine::text)
                    .containsExactly(Integer.toString(code));
        }
        assertThat(codes).hasSizeGreaterThan(5);
    }

    @Test
    void aSidecarStreamsTheFileOfAnotherContainer() {
        ObjectNode pod = pod("Always",
                container("init-log", "tail -n+1 -F /data/log 2>/dev/null", "'restartPolicy': 'Always'"),
                container("c", "for i in 1 2; do sleep 10; echo $i >> /data/log; done; sleep inf", ""));

        assertThat(new TestContainer(pod).replay("init-log", 0).log().lines()).containsExactly(
                new LogLine(TestContainer.START.plusSeconds(11), "1"),
                new LogLine(TestContainer.START.plusSeconds(21), "2"));
    }

    @Test
    void replicasShareTheirInputsAndOrdinaryPodsHaveNone() {
        String pod = """
                {'metadata': {'name': '%1$s'}, 'spec': {'restartPolicy': '%2$s', 'volumes': [{'name': 'kube-api-access-%1$s'}],
                 'containers': [{'image': '%3$s', 'volumeMounts': [{'name': 'kube-api-access-%1$s'}]}]}}""";

        assertThat(PodInputs.of(json(pod.formatted("a", "Never", "pause:3")))).isNotNull()
                .isEqualTo(PodInputs.of(json(pod.formatted("b", "Never", "pause:3"))));
        assertThat(PodInputs.of(json(pod.formatted("a", "Always", "pause:3")))).isNull();
        assertThat(PodInputs.of(json(pod.formatted("a", "Never", "app")))).isNull();
    }

    @Test
    void anIdleLoopCostsLittleAndABusyPodIsLimited() {
        int[] checkpoints = {0};
        PodInterpreter.shared(PodInputs.of(pod("Always", container("c", "while true; do echo a; sleep 1; done", ""))),
                () -> checkpoints[0]++);
        JsonNode[] busy = new JsonNode[6];
        for (int i = 0; i < busy.length; i++) {
            busy[i] = container("c" + i, "while :; do i=$((i+1)); done", "");
        }

        assertThat(checkpoints[0]).isLessThan(5);
        assertThat(outcome(pod("Never", busy)).of("c5", 0).assumption()).contains("work limit");
    }
}
