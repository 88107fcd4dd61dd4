package io.myriad.check.run;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.check.input.Pods;
import io.myriad.check.launch.CheckRequest;
import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class LaunchTest {
    private static Launch launch(String command, String... environment) {
        return launch(command, List.of(), environment);
    }

    private static Launch launch(String command, List<String> arguments, String... environment) {
        CheckRequest.Program program = new CheckRequest.Program(List.of(command.split(" ", -1)), Path.of("."),
                List.of(environment), true, false);
        Map<String, String> own = Map.of("KUBECONFIG", "/own", "HOME", "/scratch");
        return Launch.of(program, Launch.variables(Pods.of("""
                containers: [{env: [{name: MODE, value: fast}, {name: LEVEL, value: "1"},
                  {name: KUBERNETES_SERVICE_PORT, value: "443"}, {name: KUBERNETES_NAMESPACE, value: ops}]}]
                """), program, own).values(), arguments, own);
    }

    @Test
    void aKubeconfigOfTheContainerIsRefusedUnlessItIsEmpty() {
        assertThatThrownBy(() -> launch("manager", List.of("--kubeconfig", "/user")))
                .hasMessageContaining("container names a kubeconfig");
        assertThat(launch("manager", List.of("--kubeconfig=")).command()).containsExactly("manager", "--kubeconfig=");
    }

    @Test
    void noVariableLeadsToTheUsersCluster() {
        assertThat(launch("manager", "KUBECONFIG=/user", "HOME=/user", "KUBERNETES_SERVICE_HOST=host",
                "all_proxy=proxy", "LEVEL=a=b",
                "NO_PROXY=mock").environment())
                .isEqualTo(Map.of("KUBECONFIG", "/own", "HOME", "/scratch", "MODE", "fast", "LEVEL", "a=b",
                        "KUBERNETES_NAMESPACE", "ops",
                        "NO_PROXY", "127.0.0.1,localhost,mock", "no_proxy", "127.0.0.1,localhost,mock"));
    }

    @Test
    void bothSpellingsOfNoProxyAreKept() {
        assertThat(launch("manager", "NO_PROXY=upper", "no_proxy=lower").environment())
                .containsEntry("no_proxy", "127.0.0.1,localhost,upper,lower");
    }

    @ParameterizedTest
    @ValueSource(strings = {"manager --kubeconfig=/user", "manager -kubeconfig /user", "java -Dkubeconfig=/user",
            "env KUBECONFIG=/user manager"})
    void aKubeconfigInTheCommandIsRefused(String command) {
        assertThatThrownBy(() -> launch(command)).isInstanceOf(UserError.class)
                .hasMessageContaining("could lead it to a real cluster");
    }

    @Test
    void onlyTheClustersVariablesAreExpanded() {
        assertThat(launch("manager --kubeconfig $(KUBECONFIG) $(MODE)").command()).containsExactly("manager",
                "--kubeconfig", "/own", "$(MODE)");
    }
}
