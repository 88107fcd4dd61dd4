package io.myriad.apiserver.authorization;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.myriad.api.StatusException;
import io.myriad.api.version.Features;
import io.myriad.apiserver.authentication.User;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ImpersonationTest {
    private static final String NODE = "authentication.kubernetes.io/node-name";

    private final User ann = user("ann");

    private static User user(String name, String... groups) {
        return new User(name, "", List.of(groups), Map.of());
    }

    /** Acts as another user to list pods of the namespace {@code x}, with rights such as {@code get nodes/a}. */
    private static Impersonation.Impersonated listPods(User sender, User wanted, String... rights) {
        Set<String> granted = Set.of(rights);
        Authorizer authorizer = new Authorizer() {
            @Override
            public Decision authorize(Attributes asked) {
                String group = asked.group().isEmpty() ? "" : "." + asked.group().replace(".k8s.io", "");
                return new Decision(granted.contains(asked.verb() + " " + asked.resource()
                        + (asked.subresource().isEmpty() ? "" : "/" + asked.subresource()) + group + " "
                        + asked.name()), "", "");
            }

            @Override
            public List<Rule> rulesFor(User user, String namespace) {
                return List.of();
            }
        };
        return new Impersonation(authorizer, Features.LATEST).apply(wanted,
                new Authorizer.Attributes(sender, "list", "x", "", "v1", "pods", "", "", "", ""));
    }

    @Test
    void theOldRightIsForWhateverFollows() {
        assertThat(listPods(ann, user("bob"), "impersonate users bob"))
                .isEqualTo(new Impersonation.Impersonated(user("bob", "system:authenticated"), ""));
        assertThat(listPods(ann, user("bob", "g"), "impersonate users bob", "impersonate groups g").user().groups())
                .containsExactly("g", "system:authenticated");
        assertThat(listPods(ann, user("system:anonymous"), "impersonate users system:anonymous").user().groups())
                .containsExactly("system:unauthenticated");
        assertThat(listPods(ann, user("bob", "system:unauthenticated"), "impersonate users bob",
                "impersonate groups system:unauthenticated").user().groups()).containsExactly("system:unauthenticated");
    }

    @Test
    void theNarrowRightsAreToBeSomebodyAndForWhatIsRequested() {
        assertThat(listPods(ann, user("bob"), "impersonate:user-info users.authentication bob",
                "impersonate-on:user-info:list pods "))
                .isEqualTo(
                        new Impersonation.Impersonated(user("bob", "system:authenticated"), "impersonate:user-info"));
        assertThatThrownBy(() -> listPods(ann, user("bob"), "impersonate:user-info users.authentication bob",
                "impersonate-on:user-info:get pods ")).isInstanceOf(StatusException.class)
                .hasMessage("pods is forbidden: User \"ann\" cannot impersonate-on:user-info:list resource \"pods\" "
                        + "in API group \"\" in the namespace \"x\"");
        assertThatThrownBy(() -> listPods(ann, user("bob"), "impersonate-on:user-info:list pods "))
                .hasMessage("users.authentication.k8s.io \"bob\" is forbidden: User \"ann\" cannot "
                        + "impersonate:user-info resource \"users\" in API group \"authentication.k8s.io\" "
                        + "at the cluster scope");
    }

    @Test
    void aServiceAccountIsInItsGroupsAndHasNoOthers() {
        User robot = user("system:serviceaccount:x:robot");
        String[] rights = {"impersonate:serviceaccount serviceaccounts.authentication robot",
                "impersonate-on:serviceaccount:list pods "};
        assertThat(listPods(ann, robot, rights).user().groups()).containsExactly("system:serviceaccounts",
                "system:serviceaccounts:x", "system:authenticated");
        assertThatThrownBy(() -> listPods(ann, user(robot.name(), "g"), rights)).isInstanceOf(StatusException.class);
    }

    @Test
    void nobodyGetsANarrowRightToBeAnAdministrator() {
        String[] rights = {"impersonate-on:user-info:list pods ", "impersonate:user-info users.authentication bob",
                "impersonate:user-info groups.authentication system:masters"};
        assertThatThrownBy(() -> listPods(ann, user("bob", "system:masters"), rights))
                .hasMessageEndingWith(": impersonating the system:masters group is not allowed");
    }

    @Test
    void whatRunsOnANodeMayBeAllowedToBeThatNode() {
        User agent = new User("system:serviceaccount:x:agent", "", List.of(), Map.of(NODE, List.of("one")));
        String[] rights = {"impersonate:associated-node nodes.authentication *",
                "impersonate-on:associated-node:list pods "};
        assertThat(listPods(agent, user("system:node:one"), rights)).isEqualTo(new Impersonation.Impersonated(
                user("system:node:one", "system:nodes", "system:authenticated"), "impersonate:associated-node"));
        assertThatThrownBy(() -> listPods(agent, user("system:node:two"), rights)).isInstanceOf(StatusException.class);
        assertThat(listPods(ann, user("system:node:two"), "impersonate:arbitrary-node nodes.authentication two",
                "impersonate-on:arbitrary-node:list pods ").constraint()).isEqualTo("impersonate:arbitrary-node");
    }
}
