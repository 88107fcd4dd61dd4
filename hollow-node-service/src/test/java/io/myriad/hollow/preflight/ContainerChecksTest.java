package io.myriad.hollow.preflight;

import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.command.Ending;
import io.myriad.hollow.command.ObjectSource;
import io.myriad.hollow.command.PodInterpreter;
import io.myriad.model.simulation.Imported;

import static org.assertj.core.api.Assertions.assertThat;

/** The border between what is refused and what may run. {@code KubeletReplayTest} covers the messages. */
class ContainerChecksTest {
    private static final String VOLUMES = "'volumes':[{'name':'s','secret':{'secretName':'s','defaultMode':493}},"
            + "{'name':'e','emptyDir':{}},{'name':'h','hostPath':{'path':'/proc'}}],"
            + "'initContainers':[{'name':'i','image':'app','volumeMounts':[{'name':'e','mountPath':'/e'}]}]";

    private static ObjectNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"')).asObject();
    }

    private static JsonNode pod(String fields) {
        ObjectNode pod = json("{'spec':{" + VOLUMES + "}}");
        pod.withArray("/spec/containers").add(json("{'name':'c','image':'app'}").setAll(json("{" + fields + "}")));
        return pod;
    }

    private static boolean passes(String fields) {
        JsonNode spec = pod(fields).path("spec");
        return new ContainerChecks(spec).passesBySpec(spec.path("containers").path(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"npm start", "python app/main.py", "./server start", "/app/server --port=80",
            "/usr/bin/java Main", "/run.sh PROD", "/app/server /etc/app.conf", "~/run", "source"})
    void aCommandLineIsNoProgram(String line) {
        assertThat(passes("'command':['" + line + "']")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'command':['/opt/my app/Run Server']", "'command':['/a=b/run']", "'command':['bash']",
            "'command':['C:/Program Files/my app.exe']", "'workingDir':'C:\\\\app'",
            "'image':'example.com/busybox','command':['/server']",
            "'command':['sh'],'env':[{'name':'PATH','value':'/opt'}]",
            "'image':'busybox','command':['/e/run'],'volumeMounts':[{'name':'e','mountPath':'/e'}]",
            "'volumeMounts':[{'name':'h','mountPath':'/proc'}]",
            "'volumeMounts':[{'name':'s','mountPath':'/etc/app','subPath':'a'}]",
            "'volumeMounts':[{'name':'e','mountPath':'/e','subPathExpr':'$(P)'}],"
                    + "'env':[{'name':'P','valueFrom':{'fieldRef':{'fieldPath':'metadata.name'}}}]"})
    void whatMayRunStartsWithoutWaiting(String fields) {
        assertThat(passes(fields)).isTrue();
    }

    @Test
    void aDevicePathMustBeAbsolute() {
        assertThat(passes("'volumeDevices':[{'name':'h','devicePath':'dev/a'}]")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'command':['/s/key'],'volumeMounts':[{'name':'s','mountPath':'/s'}]",
            "'command':['/s/other'],'volumeMounts':[{'name':'s','mountPath':'/s'}]",
            "'image':'busybox','command':['$(key)'],'envFrom':[{'secretRef':{'name':'s'}}]",
            "'envFrom':[{'secretRef':{'name':'s'}}],'volumeMounts':[{'name':'e','mountPath':'/e','subPathExpr':'$(D)'}]"})
    void theKeysAndValuesOfAnImportedSecretAreUnknown(String fields) {
        ObjectNode secret = json("{'data':{'key':'cGxhY2Vob2xkZXI='}}");
        assertThat(ending(fields, secret)).isInstanceOf(Ending.StartError.class);

        secret.withObject("/metadata/labels").put(Imported.PLACEHOLDER_LABEL, "true");

        assertThat(ending(fields, secret)).isInstanceOf(Ending.Unknown.class);
    }

    @Test
    void theModeOfAPlaceholderClaimIsUnknown() {
        assertThat(
                ObjectKeys.ofClaim(json("{'metadata':{'labels':{'" + Imported.PLACEHOLDER_LABEL + "':'true'}}}")).all())
                .containsExactlyInAnyOrder(ObjectKeys.BLOCK, ObjectKeys.FILE_SYSTEM);
    }

    @Test
    void anEnvFileIsReadUpToTheKey() {
        String text = "# comment\n\n  A='1\n2' # two lines\r\nB= 'empty'\nC=3\nD='4'";

        assertThat(Stream.of("A", "B", "D").map(key -> EnvFile.value(text, key))).containsExactly("1\n2", "", null);
    }

    private static Ending ending(String fields, ObjectNode secret) {
        ObjectSource objects = new ObjectSource() {
            @Override
            public @Nullable ObjectNode configMap(String namespace, String name) {
                return null;
            }

            @Override
            public ObjectNode secret(String namespace, String name) {
                return secret;
            }
        };
        return PodInterpreter.individual(pod(fields), objects, () -> {}).of("c", 0).ending();
    }
}
