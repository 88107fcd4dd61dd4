package io.myriad.controller;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.controller.model.Samples;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** The controllers of nodes, Services, and what else a cluster provides to its workloads. */
class InfrastructureControllersTest extends ControllersFixture {
    private void node(String name) {
        create(Resources.NODES, "", "{'apiVersion':'v1','kind':'Node'," + meta(name) + "}");
        create(Resources.LEASES, "kube-node-lease",
                "{'apiVersion':'coordination.k8s.io/v1','kind':'Lease'," + meta(name)
                        + ",'spec':{'holderIdentity':'" + name + "','leaseDurationSeconds':40}}");
        nodeReady(name);
    }

    private void nodeReady(String name) {
        plane.client.patch(ApiPath.of(Resources.NODES).named(name).sub("status"), PatchType.STRATEGIC,
                Samples.json("{'status':{'conditions':[{'type':'Ready','status':'True','lastHeartbeatTime':'"
                        + Samples.at(heartbeat++) + "','lastTransitionTime':'2026-01-01T00:00:00Z'}]}}"));
        Await.until(name + " has no taints",
                () -> get(Resources.NODES, "", name).path("spec").path("taints").isEmpty());
    }

    private long heartbeat;

    private void pod(String namespace, String name, String node, String more) {
        create(Resources.PODS, namespace, "{'apiVersion':'v1','kind':'Pod','metadata':{'name':'" + name
                + "','labels':{'app':'db'}},'spec':{'nodeName':'" + node + "','containers':[{'name':'c','image':'x',"
                + "'ports':[{'name':'pg','containerPort':5432}]}]" + more + "}}");
    }

    private void simulatedClaim(String namespace, String name, String source) {
        create(Resources.PERSISTENT_VOLUME_CLAIMS, namespace, "{'apiVersion':'v1','kind':'PersistentVolumeClaim',"
                + meta(name) + ",'spec':{'storageClassName':'sources','accessModes':['ReadWriteOnce'],"
                + "'resources':{'requests':{'storage':'1Gi'}},'dataSourceRef':" + source + "}}");
    }

    private JsonNode claim(String namespace, String name) {
        return get(Resources.PERSISTENT_VOLUME_CLAIMS, namespace, name);
    }

    @Test
    void simulatedVolumesWaitForTheirDataSources() {
        String ns = namespace("sources");
        create(Resources.STORAGE_CLASSES, "", "{'apiVersion':'storage.k8s.io/v1','kind':'StorageClass',"
                + meta("sources") + ",'provisioner':'simulated.myriad.io','allowedTopologies':"
                + "[{'matchLabelExpressions':[{'key':'rack','values':['a']}]}]}");
        simulatedClaim(ns, "populated", "{'apiGroup':'example.com','kind':'Archive','name':'a'}");
        simulatedClaim(ns, "clone", "{'kind':'PersistentVolumeClaim','name':'original'}");
        simulatedClaim(ns, "restored", "{'apiGroup':'snapshot.storage.k8s.io','kind':'VolumeSnapshot','name':'s'}");
        String failed = "failed to provision volume with StorageClass \"sources\": error getting handle for DataSource Type ";
        // The binder reports a missing StorageClass with the same reason if its cache gets a claim before the class.
        Await.until("two warnings", () -> list(Resources.EVENTS, ns, "").stream()
                .filter(event -> event.path("source").path("component").asString().equals("simulated.myriad.io"))
                .filter(event -> event.path("reason").asString().equals("ProvisioningFailed"))
                .map(event -> event.path("message").asString()).sorted().toList()
                .equals(List.of(failed + "PersistentVolumeClaim by Name original: the source claim does not exist",
                        failed + "VolumeSnapshot by Name s: the snapshot does not exist")));
        assertThat(List.of("clone", "restored")).noneMatch(name -> claim(ns, name).path("spec").has("volumeName"));

        simulatedClaim(ns, "original", "null");
        create(new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions"), "",
                """
                        {'apiVersion':'apiextensions.k8s.io/v1','kind':'CustomResourceDefinition','metadata':{
                          'name':'volumesnapshots.snapshot.storage.k8s.io','annotations':{'api-approved.kubernetes.io':'unapproved'}},
                         'spec':{'group':'snapshot.storage.k8s.io','scope':'Namespaced',
                          'names':{'plural':'volumesnapshots','kind':'VolumeSnapshot'},
                          'versions':[{'name':'v1','served':true,'storage':true,'schema':{'openAPIV3Schema':{'type':'object'}}}]}}""");
        GroupVersionResource snapshots = new GroupVersionResource("snapshot.storage.k8s.io", "v1", "volumesnapshots");
        Await.until("snapshots are served", () -> plane.client.find(path(snapshots, ns)) != null);
        create(snapshots, ns, "{'apiVersion':'snapshot.storage.k8s.io/v1','kind':'VolumeSnapshot'," + meta("s") + "}");
        for (String name : List.of("clone", "restored")) {
            Await.until(name + " is bound", () -> claim(ns, name).at("/status/phase").asString().equals("Bound"));
        }
        assertThat(claim(ns, "populated").at("/status/phase").asString()).isEqualTo("Pending");
        assertThat(get(Resources.PERSISTENT_VOLUMES, "", claim(ns, "clone").at("/spec/volumeName").asString())
                .at("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0"))
                .isEqualTo(Samples.json("{'key':'rack','operator':'In','values':['a']}"));
    }

    @Test
    void endpointsFollowPods() {
        String ns = namespace("endpoints");
        node("endpoints-node");
        pod(ns, "db-0", "endpoints-node", "");
        create(Resources.SERVICES, ns, "{'apiVersion':'v1','kind':'Service'," + meta("db")
                + ",'spec':{'selector':{'app':'db'},'ports':[{'port':5432,'targetPort':'pg'}]}}");
        Await.until("one slice without endpoints", () -> list(Resources.ENDPOINT_SLICES, ns, "").size() == 1);
        merge(Resources.PODS, ns, "db-0", "status", "{'status':{'podIP':'10.9.0.1','podIPs':[{'ip':'10.9.0.1'}]}}");
        ready(ns, "db-0", false);
        Await.until("not ready", () -> endpoint(ns).path("conditions").toString()
                .equals("{\"ready\":false,\"serving\":false,\"terminating\":false}")
                && get(Resources.ENDPOINTS, ns, "db").path("subsets").get(0).path("notReadyAddresses").size() == 1);
        ready(ns, "db-0", true);
        Await.until("ready", () -> endpoint(ns).path("conditions").path("ready").asBoolean()
                && get(Resources.ENDPOINTS, ns, "db").path("subsets").get(0).path("addresses").get(0).path("ip")
                        .asString()
                        .equals("10.9.0.1"));
        ObjectNode slice = list(Resources.ENDPOINT_SLICES, ns, "kubernetes.io/service-name=db").getFirst();
        assertThat(slice.path("ports").get(0).path("port").asInt()).isEqualTo(5432);
        delete(Resources.PODS, ns, "db-0", null);
        Await.until("terminating and serving", () -> endpoint(ns).path("conditions").toString()
                .equals("{\"ready\":false,\"serving\":true,\"terminating\":true}")
                && get(Resources.ENDPOINTS, ns, "db").path("subsets").isEmpty());
        delete(Resources.SERVICES, ns, "db", null);
        Await.until("nothing is left", () -> gone(Resources.ENDPOINTS, ns, "db")
                && list(Resources.ENDPOINT_SLICES, ns, "").isEmpty());
    }

    private JsonNode endpoint(String namespace) {
        return list(Resources.ENDPOINT_SLICES, namespace, "").getFirst().path("endpoints").path(0);
    }

    @Test
    void loadBalancersAndIngressesGetAddresses() {
        create(Resources.SERVICES, "default",
                """
                        {'metadata':{'name':'balanced'},'spec':{'type':'LoadBalancer','clusterIP':'10.0.3.7','ports':[{'port':80}]}}""");
        create(Resources.INGRESSES, "default",
                """
                        {'metadata':{'name':'door'},'spec':{'defaultBackend':{'service':{'name':'balanced','port':{'number':80}}}}}""");

        for (ApiPath path : List.of(path(Resources.SERVICES, "default").named("balanced"),
                path(Resources.INGRESSES, "default").named("door"))) {
            Await.until(path + " has an address", () -> plane.client.get(path).path("status").path("loadBalancer")
                    .path("ingress").path(0).path("ip").asString("").startsWith("198.1"));
        }
        assertThat(plane.client.get(path(Resources.SERVICES, "default").named("balanced")).path("status")
                .path("loadBalancer").path("ingress").path(0).path("ip").asString()).isEqualTo("198.18.3.7");
    }

    @Test
    void endpointsMadeByHandGoWithTheirService() {
        String ns = namespace("by-hand");
        create(Resources.SERVICES, ns,
                "{'apiVersion':'v1','kind':'Service'," + meta("ext") + ",'spec':{'ports':[{'port':1}]}}");
        create(Resources.ENDPOINTS, ns, "{'apiVersion':'v1','kind':'Endpoints'," + meta("ext")
                + ",'subsets':[{'addresses':[{'ip':'192.0.2.1'}],'ports':[{'port':1}]}]}");
        create(Resources.ENDPOINTS, ns, "{'apiVersion':'v1','kind':'Endpoints'," + meta("alone")
                + ",'subsets':[{'addresses':[{'ip':'192.0.2.1'}],'ports':[{'port':1}]}]}");
        Await.until("both are known", () -> plane.informers.endpoints().get(ns, "alone") != null
                && plane.informers.endpoints().get(ns, "ext") != null);
        delete(Resources.SERVICES, ns, "ext", null);
        Await.until("they are gone", () -> gone(Resources.ENDPOINTS, ns, "ext"));
        assertThat(gone(Resources.ENDPOINTS, ns, "alone")).isFalse();
    }

    @Test
    void endpointsMadeByHandAreMirrored() {
        String ns = namespace("mirrored");
        create(Resources.SERVICES, ns, "{'apiVersion':'v1','kind':'Service'," + meta("ext")
                + ",'spec':{'ports':[{'port':80}]}}");
        create(Resources.ENDPOINTS, ns, "{'apiVersion':'v1','kind':'Endpoints'," + meta("ext")
                + ",'subsets':[{'addresses':[{'ip':'192.0.2.1'}],'ports':[{'port':80}]}]}");
        String selector = "kubernetes.io/service-name=ext";
        Await.until("a slice has the address", () -> list(Resources.ENDPOINT_SLICES, ns, selector).toString()
                .contains("192.0.2.1"));
        merge(Resources.ENDPOINTS, ns, "ext", "",
                "{'subsets':[{'addresses':[{'ip':'192.0.2.2'}],'ports':[{'port':80}]}]}");
        Await.until("the slice follows", () -> list(Resources.ENDPOINT_SLICES, ns, selector).toString()
                .contains("192.0.2.2"));
        assertThat(list(Resources.ENDPOINT_SLICES, ns, selector)).hasSize(1);
        merge(Resources.SERVICES, ns, "ext", "", "{'spec':{'selector':{'app':'ext'}}}");
        Await.until("nothing is mirrored for a Service that selects pods", () -> list(Resources.ENDPOINT_SLICES, ns,
                "endpointslice.kubernetes.io/managed-by=endpointslicemirroring-controller.k8s.io").isEmpty());
    }

    @Test
    void aClusterIsKnownByItsTokens() {
        create(Resources.CONFIG_MAPS, "kube-public",
                "{'apiVersion':'v1','kind':'ConfigMap'," + meta("cluster-info") + ",'data':{'kubeconfig':'payload'}}");
        create(Resources.SECRETS, "kube-system",
                "{'apiVersion':'v1','kind':'Secret','type':'bootstrap.kubernetes.io/token',"
                        + meta("bootstrap-token-abc123")
                        + ",'stringData':{'token-id':'abc123','token-secret':'0123456789abcdef',"
                        + "'usage-bootstrap-signing':'true'}}");
        Await.until("the information is signed", () -> get(Resources.CONFIG_MAPS, "kube-public", "cluster-info")
                .path("data").path("jws-kubeconfig-abc123").asString("").startsWith("eyJ"));
        merge(Resources.SECRETS, "kube-system", "bootstrap-token-abc123", "",
                "{'stringData':{'expiration':'2020-01-01T00:00:00Z'}}");
        Await.until("the token is gone", () -> gone(Resources.SECRETS, "kube-system", "bootstrap-token-abc123"));
        Await.until("so is its signature", () -> get(Resources.CONFIG_MAPS, "kube-public", "cluster-info").path("data")
                .size() == 1);
    }

    @Test
    void aNodeGetsAddressesForItsPods() {
        create(Resources.NODES, "", "{'apiVersion':'v1','kind':'Node'," + meta("bare") + "}");
        Await.until("it has a range", () -> get(Resources.NODES, "", "bare").path("spec").path("podCIDR").asString("")
                .matches("10[.]128[.]\\d+[.]0/24"));
        Await.until("its kubelet knows how long it may keep Secrets", () -> get(Resources.NODES, "", "bare")
                .path("metadata").path("annotations").path("node.alpha.kubernetes.io/ttl").asString("").equals("0"));
        plane.client.delete(ApiPath.of(Resources.NODES).named("bare"), DeleteOptions.DEFAULT);
    }

    @Test
    void aRangeOfServiceAddressesIsProtected() {
        create(Resources.SERVICE_CIDRS, "", "{'apiVersion':'networking.k8s.io/v1','kind':'ServiceCIDR'," + meta("more")
                + ",'spec':{'cidrs':['10.99.0.0/24']}}");
        Await.until("it is ready", () -> get(Resources.SERVICE_CIDRS, "", "more").path("status").toString()
                .contains("Kubernetes Service CIDR is ready"));
        assertThat(get(Resources.SERVICE_CIDRS, "", "more").path("metadata").path("finalizers").toString())
                .contains("networking.k8s.io/service-cidr-finalizer");
        delete(Resources.SERVICE_CIDRS, "", "kubernetes", null);
        Await.until("the range in use stays", () -> get(Resources.SERVICE_CIDRS, "", "kubernetes").path("status")
                .toString().contains("There are still IPAddresses referencing the ServiceCIDR"));
    }

    @Test
    void theAuthoritiesOfTheApiServerAreABundle() {
        Await.until("there is one", () -> plane.client
                .list(ApiPath.of(Resources.CLUSTER_TRUST_BUNDLES),
                        Selection.fields("spec.signerName=kubernetes.io/kube-apiserver-serving"), 0, "")
                .items().stream()
                .anyMatch(one -> one.tree().path("spec").path("trustBundle").asString("").equals(plane.authority)));
    }

    @Test
    void aPodGetsTheClaimsOfItsTemplates() {
        String ns = namespace("claims");
        GroupVersionResource templates = new GroupVersionResource("resource.k8s.io", "v1", "resourceclaimtemplates");
        GroupVersionResource claims = new GroupVersionResource("resource.k8s.io", "v1", "resourceclaims");
        create(Resources.PODS, ns,
                "{'apiVersion':'v1','kind':'Pod'," + meta("p") + ",'spec':{'resourceClaims':[{'name':'gpu',"
                        + "'resourceClaimTemplateName':'t'}],'containers':[{'name':'c','image':'x'}]}}");
        Await.until("its template is missed", () -> list(Resources.EVENTS, ns, "").toString()
                .contains("PodResourceClaim gpu: resource claim template"));
        create(templates, ns, "{'apiVersion':'resource.k8s.io/v1','kind':'ResourceClaimTemplate'," + meta("t")
                + ",'spec':{'spec':{'devices':{'requests':[{'name':'r','exactly':{'deviceClassName':'c'}}]}}}}");
        Await.until("the pod knows its claim", () -> get(Resources.PODS, ns, "p").path("status")
                .path("resourceClaimStatuses").path(0).path("resourceClaimName").asString("").startsWith("p-gpu-"));
        assertThat(list(claims, ns, "")).hasSize(1);
        merge(Resources.PODS, ns, "p", "status", "{'status':{'phase':'Succeeded'}}");
        Await.until("a pod that has ended needs none", () -> list(claims, ns, "").isEmpty());
    }

    @Test
    void aMigrationRewritesWhatThereIs() {
        GroupVersionResource migrations = new GroupVersionResource("storagemigration.k8s.io", "v1",
                "storageversionmigrations");
        create(migrations, "",
                "{'apiVersion':'storagemigration.k8s.io/v1','kind':'StorageVersionMigration'," + meta("m")
                        + ",'spec':{'resource':{'group':'','resource':'configmaps'}}}");
        Await.until("it is over", () -> {
            String status = get(migrations, "", "m").path("status").toString();
            return status.contains("StorageVersionMigrationSucceeded") && status.contains("MigrationCompleted");
        });
    }

    /** One after the other: both move the time, and how many nodes are lost matters. */
    @Test
    void silentNodesAreMarkedTheirPodsEvictedAndThoseOfGoneNodesRemoved() {
        String ns = namespace("nodes");
        node("silent");
        node("healthy");
        pod(ns, "victim", "silent", ",'tolerations':[{'key':'node.kubernetes.io/unreachable','operator':'Exists',"
                + "'effect':'NoExecute','tolerationSeconds':0}]");
        pod(ns, "patient", "silent", "");
        ready(ns, "patient", true);
        for (int renewal = 1; renewal <= 3; renewal++) {
            plane.ahead(Duration.ofSeconds(20));
            merge(Resources.LEASES, "kube-node-lease", "healthy", "", "{'spec':{'leaseTransitions':" + renewal + "}}");
            long renewed = get(Resources.LEASES, "kube-node-lease", "healthy").path("metadata").path("resourceVersion")
                    .asLong();
            Await.until("the controller has heard of the healthy node", () -> leases.hasSeen(renewed));
        }
        merge(Resources.NODES, "", "silent", "", "{'metadata':{'labels':{'look':'now'}}}");
        Await.until("it is marked", () -> get(Resources.NODES, "", "silent").path("spec").path("taints").toString()
                .contains("\"key\":\"node.kubernetes.io/unreachable\",\"effect\":\"NoExecute\""));
        JsonNode conditions = get(Resources.NODES, "", "silent").path("status").path("conditions");
        assertThat(conditions.toString()).contains("Kubelet stopped posting node status.")
                .contains("Kubelet never posted node status.");
        Await.until("its pods are not ready and the impatient one is told to go",
                () -> get(Resources.PODS, ns, "patient")
                        .path("status").path("conditions").toString().contains("\"status\":\"False\"")
                        && get(Resources.PODS, ns, "victim").path("metadata").has("deletionTimestamp"));
        assertThat(get(Resources.PODS, ns, "victim").path("status").path("conditions").toString())
                .contains("DeletionByTaintManager");
        assertThat(get(Resources.PODS, ns, "patient").path("metadata").has("deletionTimestamp")).isFalse();
        assertThat(get(Resources.NODES, "", "healthy").path("spec").path("taints")).isEmpty();
        nodeReady("silent");
        removedWithItsNode(ns);
    }

    private void removedWithItsNode(String ns) {
        plane.client.delete(ApiPath.of(Resources.NODES).named("silent"), DeleteOptions.DEFAULT);
        Await.until("the controllers know", () -> plane.informers.nodes().get("", "silent") == null);
        sweep(ns, "first");
        sweep(ns, "second"); // so the first sweep is over, and has noticed that the node is missing
        assertThat(gone(Resources.PODS, ns, "patient")).as("it may be about to register").isFalse();
        plane.ahead(Duration.ofSeconds(41));
        sweep(ns, "third");
        Await.until("its pods are removed",
                () -> gone(Resources.PODS, ns, "patient") && gone(Resources.PODS, ns, "victim"));
    }

    /** The pod collector looks around at once when a pod that no node has is being deleted; that pod goes first. */
    private void sweep(String namespace, String pod) {
        create(Resources.PODS, namespace, "{'apiVersion':'v1','kind':'Pod','metadata':{'name':'" + pod
                + "','finalizers':['example.com/hold']},'spec':{'containers':[{'name':'c','image':'x'}]}}");
        plane.client.delete(path(Resources.PODS, namespace).named(pod), DeleteOptions.DEFAULT);
        Await.until("a sweep has marked " + pod, () -> get(Resources.PODS, namespace, pod).path("status").path("phase")
                .asString().equals("Failed"));
        merge(Resources.PODS, namespace, pod, "", "{'metadata':{'finalizers':[]}}");
    }

    @Test
    void aDeletionFreesQuotaBeforeThePeriodicRecount() {
        String ns = namespace("secret-quota");
        create(Resources.RESOURCE_QUOTAS, ns,
                "{'apiVersion':'v1','kind':'ResourceQuota'," + meta("one") + ",'spec':{'hard':{'secrets':'1'}}}");
        for (int i = 0; i < 3; i++) {
            Await.until("the quota is unused", Duration.ofSeconds(20),
                    () -> get(Resources.RESOURCE_QUOTAS, ns, "one").at("/status/used/secrets").asString("")
                            .equals("0"));
            Await.until("the Secret is admitted", Duration.ofSeconds(20), () -> create(Resources.SECRETS, ns,
                    "{'apiVersion':'v1','kind':'Secret'," + meta("only") + "}") != null);
            delete(Resources.SECRETS, ns, "only", "Background");
        }
    }
}
