package io.myriad.hollow.container;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.hollow.pod.PodFixture;

import static org.assertj.core.api.Assertions.assertThat;

/** The entrypoint, variables, files and user of an unknown image never make a pod fail. */
class UnknownImageTest extends PodFixture {
    private static final String ASSUMPTION = "CommandNotInterpreted";

    @ParameterizedTest
    @ValueSource(strings = {"set -eu; exec \"$JAVA_HOME/bin/java\"", "[ -z \"$PGDATA\" ] && exit 1; exec postgres",
            "exec $APP_BIN", ": ${APP_HOME:?}", "set -u; echo $app_home", "test -n \"$app_home\"", "test -n \"${A:-}\"",
            "test -n \"${A+x}\"", "[ ${MODE:-dev} = prod ]", ": ${MODE:=dev}; [ $MODE = prod ]", "[ ${#A} -gt 0 ]",
            "case $MODE in prod) ;; *) exit 1;; esac", "[ $((100 / WORKERS)) -gt 1 ]", "sleep $INTERVAL",
            "cd \"$APP_HOME\" || exit 1", "printenv JAVA_HOME", "env | grep -q JAVA", "set | grep -q JAVA",
            "echo $PATH | grep -q java", "[ $HOME != /root ]", "[ $PWD = /app ]", "[ `pwd` = /app ]",
            "[ `id -g` != 0 ]", "id | grep -q app", "/test", "sh /tmp/install.sh", "touch pid", "mkdir -p /data/a",
            "echo 1 > /var/run/app.pid", "mkdir $HOME/.cache"})
    void aScriptThatDependsOnTheImageSucceedsInEveryRole(String text) {
        String script = text.replace("\"", "\\\"");
        String context = "'securityContext':{'runAsUser':1000,'readOnlyRootFilesystem':true}";
        String exec = "{'exec':{" + command(script) + "}}";

        start(init(sh("i", script, context)) + containers(sh("c", script, context),
                sh("p", "sleep 900", context, "'startupProbe':" + exec, "'lifecycle':{'postStart':" + exec + "}")));

        assertThat(after(3_000)).isEqualTo("Running i=Completed(0) c=Ready p=Ready");
        assertThat(events(ASSUMPTION)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'test'", "'false'", "'echo'", "'sh'", "'cp','a'", "'cat','/tmp/a'", "'run it'", "'-v'"})
    void argumentsAloneGoToTheEntrypoint(String words) {
        String arguments = "'args':[" + words + "]";

        start(init(app("i", arguments)) + containers(app("c", arguments)));

        assertThat(after(3_000)).isEqualTo("Running i=Completed(0) c=Ready");
        assertThat(events(ASSUMPTION)).hasSize(2).allMatch(event -> event.contains("entrypoint"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            app    ~ 'args':['sh','-c','exit 3']                                  ~ Failed c=Error(3)
            app    ~ 'args':['sleep','900']                                       ~ Running c=Ready
            alpine ~ 'args':['false']                                             ~ Failed c=Error(1)
            alpine ~ 'args':['sh','-uc','echo $A']                                ~ Failed c=Error(2)
            app    ~ 'args':['sh','-uc','unset A; echo $A']                       ~ Failed c=Error(2)
            app    ~ 'args':['sh','-c',': ${A:?}'],'env':[{'name':'A'}]           ~ Failed c=Error(2)
            app    ~ 'args':['sh','-c','N=$((N+4)); exit $N']                     ~ Failed c=Error(4)
            app    ~ 'args':['sh','-c','sleep ${DURATION:-900}']                  ~ Running c=Ready
            """)
    void whatDoesNotDependOnTheImageStillCounts(String image, String fields, String expected) {
        start(NEVER + containers("{'name':'c','image':'" + image + "'," + fields + "}"));

        assertThat(after(3_000)).isEqualTo(expected);
    }

    @Test
    void theEventNamesTheVariable() {
        start(containers(sh("c", "exec $APP_BIN")));

        assertThat(events(ASSUMPTION)).singleElement().asString().contains("the image's variable APP_BIN");
    }
}
