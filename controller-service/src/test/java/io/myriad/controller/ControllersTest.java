package io.myriad.controller;

import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.Pod;
import io.myriad.controller.model.Samples;
import io.myriad.testing.Await;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** The controllers of namespaces and workloads, and the garbage collector. */
class ControllersTest extends ControllersFixture {
    private ObjectNode deployment(String namespace, String name, int replicas) {
        return create(Resources.DEPLOYMENTS, namespace, "{'apiVersion':'apps/v1','kind':'Deployment'," + meta(name)
                + ",'spec':{'replicas':" + replicas + ",'selector':{'matchLabels':{'app':'" + name + "'}},'template':"
                + template(name, "v1") + "}}");
    }

    private static String template(String app, String image) {
        return "{'metadata':{'labels':{'app':'" + app + "'}},'spec':{'containers':[{'name':'c','image':'" + image
                + "'}]}}";
    }

    private ObjectNode configMap(String namespace, String name, String owners, String more) {
        return create(Resources.CONFIG_MAPS, namespace,
                "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'" + name
                        + "','ownerReferences':[" + owners + "]" + more + "}}");
    }

    private static String owner(ObjectNode object, boolean blocking) {
        return "{'apiVersion':'" + object.path("apiVersion").asString("v1") + "','kind':'"
                + object.path("kind").asString()
                + "','name':'" + object.path("metadata").path("name").asString() + "','uid':'"
                + object.path("metadata").path("uid").asString() + "','blockOwnerDeletion':" + blocking + "}";
    }

    private static String name(JsonNode object) {
        return object.path("metadata").path("name").asString();
    }

    /** Makes every pod ready, again and again, until the Deployment is complete. */
    private void rolledOut(String namespace, String name, String image) {
        Await.until(name + " is rolled out", () -> {
            for (ObjectNode pod : list(Resources.PODS, namespace, "app=" + name)) {
                if (!pod.path("metadata").has("deletionTimestamp")) {
                    ready(namespace, name(pod), true);
                }
            }
            ObjectNode deployment = get(Resources.DEPLOYMENTS, namespace, name);
            JsonNode status = deployment.path("status");
            int replicas = deployment.path("spec").path("replicas").asInt();
            return status.path("observedGeneration").asLong() == deployment.path("metadata").path("generation").asLong()
                    && status.path("updatedReplicas").asInt() == replicas && status.path("replicas").asInt() == replicas
                    && status.path("availableReplicas").asInt() == replicas
                    && list(Resources.PODS, namespace, "app=" + name).stream().allMatch(
                            pod -> pod.path("spec").path("containers").get(0).path("image").asString().equals(image));
        });
    }

    private String revision(String namespace, String name) {
        return get(Resources.DEPLOYMENTS, namespace, name).path("metadata").path("annotations")
                .path("deployment.kubernetes.io/revision").asString("");
    }

    // ---- namespaces ---------------------------------------------------------------------------------------------

    @Test
    void everyNamespaceHasItsServiceAccountAndAuthorities() {
        String ns = namespace("furnished");
        Await.until("the authorities",
                () -> get(Resources.CONFIG_MAPS, ns, "kube-root-ca.crt").path("data").path("ca.crt")
                        .asString().equals(plane.authority));
        merge(Resources.CONFIG_MAPS, ns, "kube-root-ca.crt", "", "{'data':{'ca.crt':'forged','more':'x'}}");
        Await.until("the authorities again", () -> get(Resources.CONFIG_MAPS, ns, "kube-root-ca.crt").path("data")
                .toString().equals(Samples.json("{}").put("ca.crt", plane.authority).toString()));
        delete(Resources.CONFIG_MAPS, ns, "kube-root-ca.crt", null);
        delete(Resources.SERVICE_ACCOUNTS, ns, "default", null);
        Await.until("both again", () -> !gone(Resources.CONFIG_MAPS, ns, "kube-root-ca.crt")
                && !gone(Resources.SERVICE_ACCOUNTS, ns, "default"));
    }

    @Test
    void aTokenSecretHoldsATokenAsLongAsItsAccountIsThere() {
        String ns = namespace("tokens");
        create(Resources.SERVICE_ACCOUNTS, ns, "{'metadata':{'name':'robot'}}");
        create(Resources.SECRETS, ns, """
                {'metadata':{'name':'robot-token','annotations':{'kubernetes.io/service-account.name':'robot'}},
                 'type':'kubernetes.io/service-account-token'}""");
        Await.until("a token",
                () -> !get(Resources.SECRETS, ns, "robot-token").path("data").path("token").isMissingNode());
        ObjectNode secret = get(Resources.SECRETS, ns, "robot-token");
        assertThat(secret.path("metadata").path("annotations").path("kubernetes.io/service-account.uid"))
                .isEqualTo(get(Resources.SERVICE_ACCOUNTS, ns, "robot").path("metadata").path("uid"));
        assertThat(decoded(secret, "namespace")).isEqualTo(ns);
        assertThat(decoded(secret, "ca.crt")).isEqualTo(plane.authority);
        String token = decoded(secret, "token");
        JsonNode status = review(token);
        assertThat(status.path("authenticated").asBoolean()).isTrue();
        assertThat(status.path("user").path("username").asString()).isEqualTo("system:serviceaccount:" + ns + ":robot");
        Await.until("the token's use is recorded", () -> get(Resources.SECRETS, ns, "robot-token").path("metadata")
                .path("labels").has("kubernetes.io/legacy-token-last-used"));

        merge(Resources.SECRETS, ns, "robot-token", "", "{'data':{'ca.crt':null,'token':'" + base64("another") + "'}}");
        Await.until("the authorities again",
                () -> !get(Resources.SECRETS, ns, "robot-token").path("data").path("ca.crt").isMissingNode());
        assertThat(decoded(get(Resources.SECRETS, ns, "robot-token"), "token")).isEqualTo("another");
        assertThat(review(token).path("authenticated").asBoolean()).as("its Secret holds another one").isFalse();

        delete(Resources.SERVICE_ACCOUNTS, ns, "robot", null);
        Await.until("no token without an account", () -> gone(Resources.SECRETS, ns, "robot-token"));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String decoded(ObjectNode secret, String key) {
        return new String(Base64.getDecoder().decode(secret.path("data").path(key).asString()), UTF_8);
    }

    private JsonNode review(String token) {
        return plane.client.create(
                ApiPath.of(new GroupVersionResource("authentication.k8s.io", "v1", "tokenreviews")),
                Samples.json("{'apiVersion':'authentication.k8s.io/v1','kind':'TokenReview','spec':{'token':'" + token
                        + "'}}"))
                .path("status");
    }

    @Test
    void aNamespaceGoesWhenItIsEmptyAndSaysWhatHoldsIt() {
        String ns = namespace("doomed");
        deployment(ns, "web", 2);
        configMap(ns, "held", "", ",'finalizers':['example.com/hold']");
        Await.until("pods", () -> list(Resources.PODS, ns, "app=web").size() == 2);
        delete(Resources.NAMESPACES, "", ns, null);
        Await.until("only what is held is left", () -> list(Resources.PODS, ns, "").isEmpty()
                && list(Resources.DEPLOYMENTS, ns, "").isEmpty() && list(Resources.CONFIG_MAPS, ns, "").size() == 1);
        Await.until("the reason is said", () -> get(Resources.NAMESPACES, "", ns).path("status").path("conditions")
                .toString().contains("Some content in the namespace has finalizers remaining: example.com/hold in 1"));
        merge(Resources.CONFIG_MAPS, ns, "held", "", "{'metadata':{'finalizers':[]}}");
        Await.until("it is gone", () -> gone(Resources.NAMESPACES, "", ns));
    }

    // ---- Deployments and ReplicaSets ----------------------------------------------------------------------------

    @Test
    void aDeploymentRollsOutAndBack() {
        String ns = namespace("rolling");
        deployment(ns, "web", 3);
        rolledOut(ns, "web", "v1");
        assertThat(revision(ns, "web")).isEqualTo("1");
        merge(Resources.DEPLOYMENTS, ns, "web", "", "{'spec':{'template':" + template("web", "v2") + "}}");
        rolledOut(ns, "web", "v2");
        assertThat(revision(ns, "web")).isEqualTo("2");
        merge(Resources.DEPLOYMENTS, ns, "web", "",
                "{'metadata':{'annotations':{'deprecated.deployment.rollback.to':'1'}}}");
        Await.until("the old template",
                () -> get(Resources.DEPLOYMENTS, ns, "web").path("spec").path("template").toString()
                        .contains("\"v1\""));
        rolledOut(ns, "web", "v1");
        assertThat(revision(ns, "web")).isEqualTo("3");
        assertThat(list(Resources.REPLICA_SETS, ns, "app=web")).hasSize(2);
    }

    @Test
    void aNameThatIsTakenMakesAnotherOne() {
        String ns = namespace("collision");
        deployment(ns, "web", 1);
        Await.until("a ReplicaSet", () -> list(Resources.REPLICA_SETS, ns, "").size() == 1);
        String taken = name(list(Resources.REPLICA_SETS, ns, "").getFirst());
        delete(Resources.DEPLOYMENTS, ns, "web", "Orphan");
        Await.until("only the ReplicaSet is left", () -> gone(Resources.DEPLOYMENTS, ns, "web"));
        merge(Resources.REPLICA_SETS, ns, taken, "", "{'metadata':{'labels':{'app':'other'}}}");
        deployment(ns, "web", 1);
        Await.until("another ReplicaSet", () -> list(Resources.REPLICA_SETS, ns, "app=web").size() == 1);
        assertThat(get(Resources.DEPLOYMENTS, ns, "web").path("status").path("collisionCount").asInt()).isEqualTo(1);
    }

    @Test
    void aReplicaSetAdoptsReleasesAndKeepsItsNumber() {
        String ns = namespace("adopting");
        ObjectNode orphan = create(Resources.PODS, ns, "{'apiVersion':'v1','kind':'Pod','metadata':{'name':'orphan',"
                + "'labels':{'app':'web'}},'spec':{'containers':[{'name':'c','image':'x'}]}}");
        ObjectNode replicaSet = create(Resources.REPLICA_SETS, ns, "{'apiVersion':'apps/v1','kind':'ReplicaSet',"
                + meta("web") + ",'spec':{'replicas':3,'selector':{'matchLabels':{'app':'web'}},'template':"
                + template("web", "v1") + "}}");
        String uid = replicaSet.path("metadata").path("uid").asString();
        Await.until("three pods, the orphan one of them", () -> list(Resources.PODS, ns, "app=web").size() == 3
                && get(Resources.PODS, ns, name(orphan)).path("metadata").path("ownerReferences").get(0).path("uid")
                        .asString().equals(uid));
        merge(Resources.PODS, ns, "orphan", "", "{'metadata':{'labels':{'app':'mine'}}}");
        Await.until("it is released and replaced", () -> list(Resources.PODS, ns, "app=web").size() == 3
                && get(Resources.PODS, ns, "orphan").path("metadata").path("ownerReferences").isEmpty());
        merge(Resources.REPLICA_SETS, ns, "web", "scale", "{'spec':{'replicas':1}}");
        Await.until("one is left", () -> list(Resources.PODS, ns, "app=web").size() == 1
                && get(Resources.REPLICA_SETS, ns, "web").path("status").path("replicas").asInt() == 1);
        merge(Resources.REPLICA_SETS, ns, "web", "scale", "{'spec':{'replicas':40}}");
        Await.until("exactly forty", () -> get(Resources.REPLICA_SETS, ns, "web").path("status").path("replicas")
                .asInt() == 40);
        assertThat(list(Resources.PODS, ns, "app=web")).hasSize(40);
    }

    // ---- garbage ------------------------------------------------------------------------------------------------

    @Test
    void deletingInTheBackgroundTakesAllWithIt() {
        String ns = namespace("background");
        deployment(ns, "web", 2);
        Await.until("pods", () -> list(Resources.PODS, ns, "app=web").size() == 2);
        delete(Resources.DEPLOYMENTS, ns, "web", "Background");
        assertThat(gone(Resources.DEPLOYMENTS, ns, "web")).isTrue();
        Await.until("nothing is left", () -> list(Resources.REPLICA_SETS, ns, "").isEmpty()
                && list(Resources.PODS, ns, "").isEmpty());
    }

    @Test
    void deletingInTheForegroundWaitsForTheLastDependent() {
        String ns = namespace("foreground");
        deployment(ns, "web", 1);
        Await.until("a pod", () -> list(Resources.PODS, ns, "app=web").size() == 1);
        String pod = name(list(Resources.PODS, ns, "app=web").getFirst());
        merge(Resources.PODS, ns, pod, "", "{'metadata':{'finalizers':['example.com/hold']}}");
        delete(Resources.DEPLOYMENTS, ns, "web", "Foreground");
        Await.until("the pod is told to go",
                () -> get(Resources.PODS, ns, pod).path("metadata").has("deletionTimestamp"));
        assertThat(get(Resources.DEPLOYMENTS, ns, "web").path("metadata").path("finalizers").toString())
                .contains("foregroundDeletion");
        assertThat(list(Resources.REPLICA_SETS, ns, "")).hasSize(1);
        merge(Resources.PODS, ns, pod, "", "{'metadata':{'finalizers':[]}}");
        Await.until("all are gone", () -> gone(Resources.DEPLOYMENTS, ns, "web") && gone(Resources.PODS, ns, pod)
                && list(Resources.REPLICA_SETS, ns, "").isEmpty());
    }

    @Test
    void orphansStayAndAreOwnedByNobody() {
        String ns = namespace("orphans");
        deployment(ns, "web", 1);
        Await.until("a pod", () -> list(Resources.PODS, ns, "app=web").size() == 1);
        delete(Resources.DEPLOYMENTS, ns, "web", "Orphan");
        Await.until("it is gone", () -> gone(Resources.DEPLOYMENTS, ns, "web"));
        ObjectNode replicaSet = list(Resources.REPLICA_SETS, ns, "").getFirst();
        assertThat(replicaSet.path("metadata").path("ownerReferences")).isEmpty();
        assertThat(list(Resources.PODS, ns, "app=web")).hasSize(1);
    }

    @Test
    void ownersCountOnlyWhereTheyAre() {
        String ns = namespace("owners");
        String other = namespace("elsewhere");
        ObjectNode owner = configMap(ns, "owner", "", "");
        ObjectNode second = configMap(ns, "second", "", "");
        configMap(ns, "good", owner(owner, false), "");
        configMap(ns, "both", owner(owner, false) + "," + owner(second, false), "");
        configMap(other, "stranger", owner(owner, false), "");
        configMap(ns, "lost", owner(owner, false).replace("'name':'owner'", "'name':'misspelt'"), "");
        Await.until("a namespaced owner means nothing elsewhere, nor a wrong name",
                () -> gone(Resources.CONFIG_MAPS, other, "stranger") && gone(Resources.CONFIG_MAPS, ns, "lost"));
        assertThat(gone(Resources.CONFIG_MAPS, ns, "good")).isFalse();
        delete(Resources.CONFIG_MAPS, ns, "owner", "Background");
        Await.until("its dependent follows", () -> gone(Resources.CONFIG_MAPS, ns, "good"));
        Await.until("who has another owner stays", () -> get(Resources.CONFIG_MAPS, ns, "both").path("metadata")
                .path("ownerReferences").size() == 1);
    }

    @Test
    void dependentsOfAKindThatIsNewGoAtOnce() {
        String ns = namespace("new-kind");
        GroupVersionResource widgets = new GroupVersionResource("example.com", "v1", "widgets");
        create(new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions"), "",
                "{'apiVersion':'apiextensions.k8s.io/v1','kind':'CustomResourceDefinition',"
                        + meta("widgets.example.com") + ",'spec':{'group':'example.com','scope':'Namespaced',"
                        + "'names':{'plural':'widgets','singular':'widget','kind':'Widget','listKind':'WidgetList'},"
                        + "'versions':[{'name':'v1','served':true,'storage':true,'schema':{'openAPIV3Schema':"
                        + "{'type':'object'}}}]}}");
        for (String name : List.of("early", "late")) {
            Await.until("widgets are served", () -> !create(widgets, ns,
                    "{'apiVersion':'example.com/v1','kind':'Widget'," + meta(name) + "}").isEmpty());
            configMap(ns, name, owner(get(widgets, ns, name), false), "");
            long deleted = System.nanoTime();
            delete(widgets, ns, name, "Background");
            Await.until("its dependent is gone", () -> gone(Resources.CONFIG_MAPS, ns, name));
            assertThat(Duration.ofNanos(System.nanoTime() - deleted)).as("no period was waited for")
                    .isLessThan(Duration.ofSeconds(15));
        }
    }

    @Test
    void aCircleCanBeDeletedInTheForeground() {
        String ns = namespace("circle");
        ObjectNode one = configMap(ns, "one", "", "");
        ObjectNode two = configMap(ns, "two", owner(one, true), "");
        merge(Resources.CONFIG_MAPS, ns, "one", "", "{'metadata':{'ownerReferences':[" + owner(two, true) + "]}}");
        delete(Resources.CONFIG_MAPS, ns, "one", "Foreground");
        Await.until("both are gone",
                () -> gone(Resources.CONFIG_MAPS, ns, "one") && gone(Resources.CONFIG_MAPS, ns, "two"));
    }

    // ---- unknown outcomes ---------------------------------------------------------------------------------------

    @ParameterizedTest
    @ValueSource(strings = {"ReplicaSet", "Job", "DaemonSet", "StatefulSet"})
    void aPodWhoseCreationFailedAfterItWasStoredIsNotCreatedAgain(String kind) {
        String ns = namespace("lost-" + kind.toLowerCase(Locale.ROOT));
        create(Resources.NODES, "", "{'apiVersion':'v1','kind':'Node','metadata':{'name':'" + ns
                + "','labels':{'test':'" + ns + "'}}}");
        boolean job = kind.equals("Job");
        GroupVersionResource resource = new GroupVersionResource(job ? "batch" : "apps", "v1",
                kind.toLowerCase(Locale.ROOT) + "s");
        Set<String> created = ConcurrentHashMap.newKeySet();
        plane.informers.pods().addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, Pod pod, boolean initial) {
                if (key.namespace().equals(ns)) {
                    created.add(pod.meta().uid());
                }
            }

        });
        CompletableFuture<Void> lost = plane.relay.loseResponseTo("/pods/" + ns + "/");

        create(resource, ns, "{'apiVersion':'" + resource.group() + "/v1','kind':'" + kind + "'," + meta("web")
                + ",'spec':{" + (job ? "" : "'selector':{'matchLabels':{'app':'web'}},")
                + "'template':{'metadata':{'labels':{'app':'web'}},'spec':{'nodeSelector':{'test':'" + ns
                + "'},'tolerations':[{'operator':'Exists'}],'restartPolicy':'" + (job ? "Never" : "Always")
                + "','containers':[{'name':'c','image':'i'}]}}}}");

        Await.until("the pod is counted", () -> {
            JsonNode status = get(resource, ns, "web").path("status");
            return Stream.of("replicas", "active", "currentNumberScheduled")
                    .anyMatch(count -> status.path(count).asInt(0) == 1)
                    && list(Resources.PODS, ns, "").size() == 1 && !created.isEmpty();
        });
        assertThat(lost).isCompleted();
        assertThat(created).hasSize(1);
        delete(Resources.NODES, "", ns, null);
    }
}
