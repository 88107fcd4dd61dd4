package io.myriad.apiserver.admission.plugin;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.AdmissionPlugin.Attributes;
import io.myriad.apiserver.admission.AdmissionPlugin.Operation;
import io.myriad.apiserver.authentication.User;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Plugins that flags switch on, or tell what to do. */
class SettledAdmissionTest {
    private static final String PRIVILEGED = "{'containers':[{'name':'c','image':'i','securityContext':{'privileged':true}}]}";

    private static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    private static Attributes write(String group, String resource, ObjectNode object, @Nullable ObjectNode old) {
        return new Attributes(old == null ? Operation.CREATE : Operation.UPDATE,
                new GroupVersionResource(group, "v1", resource), new GroupVersionKind(group, "v1", "Kind"), "", "ns",
                "n",
                new User("u", "", List.of(), Map.of()), object, old, false, warning -> {});
    }

    @Test
    void privilegedContainersAreNamedWhereverTheyStand() {
        AdmissionPlugin plugin = new PrivilegedContainers();
        assertThatThrownBy(() -> plugin.validate(write("", "pods", json("{'spec':" + PRIVILEGED + "}"), null)))
                .isInstanceOf(StatusException.class)
                .hasMessageContaining(
                        "spec.containers[0].securityContext.privileged: Forbidden: disallowed by cluster");
        ObjectNode template = json("{'spec':{'template':{'spec':" + PRIVILEGED + "}}}");
        assertThatThrownBy(() -> plugin.validate(write("apps", "deployments", template, null)))
                .hasMessageContaining("spec.template.spec.containers[0]");
        // What others call a template is their business.
        assertThatCode(() -> plugin.validate(write("example.com", "rollouts", template, null)))
                .doesNotThrowAnyException();
    }

    @Test
    void podsStayAsLongAsTheFlagsSay() {
        ObjectNode pod = json("{'spec':{'containers':[]}}");
        new DefaultTolerationSeconds(new PluginSelection.PodSettings(true, 5, 7)).admit(write("", "pods", pod, null));
        assertThat(pod.path("spec").path("tolerations").valueStream()
                .map(toleration -> toleration.path("tolerationSeconds").asLong())).containsExactly(5L, 7L);
    }
}
