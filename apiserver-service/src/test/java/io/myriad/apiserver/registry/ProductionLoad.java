package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The request bodies of a rollout of production-sized applications, as controllers, scheduler and nodes send them. */
final class ProductionLoad {
    private static final String TIME = "'2026-01-01T00:00:00Z'";
    private static final String RESOURCES = "{'requests':{'cpu':'100m','memory':'128Mi'},'limits':{'memory':'512Mi'}}";
    private static final String MOUNTS = """
            {'name':'config','mountPath':'/var/run/config'},{'name':'keys','mountPath':'/var/run/keys'},\
            {'name':'scratch','mountPath':'/var/run/scratch'}""";

    private ProductionLoad() {}

    static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static String list(int size, IntFunction<String> element) {
        return IntStream.range(0, size).mapToObj(element).collect(Collectors.joining(","));
    }

    static byte[] pod(String app) {
        return json("""
                {'apiVersion':'v1','kind':'Pod','metadata':{'generateName':'APP-5d8c7b9f6-',%s,'ownerReferences':[\
                {'apiVersion':'apps/v1','kind':'ReplicaSet','name':'APP-5d8c7b9f6','uid':'6f1c2a9e-77aa-4d0e-APP',\
                'controller':true,'blockOwnerDeletion':true}]},'spec':%s}""".formatted(labels(), spec())
                .replace("APP", app));
    }

    /** Returns a Deployment or ReplicaSet. */
    static byte[] workload(String kind, String app, int ready) {
        return json("""
                {'apiVersion':'apps/v1','kind':'%s','metadata':{'name':'APP'},'spec':{'replicas':100,\
                'selector':{'matchLabels':{'app':'APP'}},'template':{'metadata':{%s},'spec':%s}},\
                'status':{'replicas':100,'readyReplicas':%d,'observedGeneration':1}}"""
                .formatted(kind, labels(), spec(), ready).replace("APP", app));
    }

    private static String labels() {
        return "'labels':{'app':'APP'," + list(6, i -> "'app.kubernetes.io/label-" + i + "':'APP-value'")
                + "},'annotations':{" + list(4, i -> "'example.com/checksum-" + i + "':'" + "0".repeat(64) + "'") + "}";
    }

    private static String spec() {
        return """
                {'volumes':[{'name':'config','configMap':{'name':'APP','defaultMode':420}},\
                {'name':'keys','secret':{'secretName':'APP','defaultMode':420}},{'name':'scratch','emptyDir':{}}],\
                'initContainers':[%s],'containers':[%s,%s],'restartPolicy':'Always',\
                'terminationGracePeriodSeconds':30,'dnsPolicy':'ClusterFirst','schedulerName':'default-scheduler',\
                'securityContext':{'runAsUser':1000,'runAsNonRoot':true,'seccompProfile':{'type':'RuntimeDefault'}},\
                'topologySpreadConstraints':[{'maxSkew':1,'topologyKey':'topology.kubernetes.io/zone',\
                'whenUnsatisfiable':'DoNotSchedule','labelSelector':{'matchLabels':{'app':'APP'}}}],\
                'affinity':{'podAntiAffinity':{'preferredDuringSchedulingIgnoredDuringExecution':[{'weight':100,\
                'podAffinityTerm':{'topologyKey':'kubernetes.io/hostname',\
                'labelSelector':{'matchLabels':{'app':'APP'}}}}]}}}"""
                .formatted(container("setup", 2, 0), container("app", 20, 8080), container("proxy", 10, 15_000));
    }

    private static String container(String name, int settings, int port) {
        String probe = """
                {'httpGet':{'path':'/healthz','port':%d,'scheme':'HTTP'},'timeoutSeconds':1,'periodSeconds':10,\
                'successThreshold':1,'failureThreshold':3}""".formatted(port);
        String[] fields = {"metadata.name", "metadata.namespace", "status.podIP", "spec.nodeName"};
        return """
                {'name':'%1$s','image':'registry.example.com/shop/APP-%1$s:1','env':[%2$s,%3$s],'resources':%4$s,\
                'securityContext':{'allowPrivilegeEscalation':false,'readOnlyRootFilesystem':true,\
                'capabilities':{'drop':['ALL']}},'volumeMounts':[%5$s],'imagePullPolicy':'IfNotPresent',\
                'terminationMessagePath':'/dev/termination-log','terminationMessagePolicy':'File'%6$s}""".formatted(
                name,
                list(settings, i -> "{'name':'SETTING_" + i + "','value':'https://APP-" + i + ".shop.example.com/a'}"),
                list(fields.length, i -> "{'name':'FIELD_" + i + "','valueFrom':{'fieldRef':{'apiVersion':'v1',"
                        + "'fieldPath':'" + fields[i] + "'}}}"),
                RESOURCES, MOUNTS, port == 0
                        ? ""
                        : ",'ports':[{'name':'" + name + "','containerPort':" + port + ",'protocol':'TCP'}],"
                                + "'readinessProbe':" + probe + ",'livenessProbe':" + probe);
    }

    static byte[] binding(String pod, int number) {
        return json("{'apiVersion':'v1','kind':'Binding','metadata':{'name':'" + pod
                + "'},'target':{'kind':'Node','name':'node-" + number + "'}}");
    }

    private static String address(int number) {
        return "'10.128." + (number >> 8) + "." + (number & 0xff) + "'";
    }

    static byte[] status(int number, boolean ready) {
        String[] types = {"PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"};
        String state = ready
                ? "'status':'True','reason':null,'message':null"
                : "'status':'False','reason':'ContainersNotReady','message':'containers with unready status: [app]'";
        return json("""
                {'status':{'observedGeneration':1,'phase':'Running','hostIP':'10.1.0.1','hostIPs':[{'ip':'10.1.0.1'}],\
                'podIP':%1$s,'podIPs':[{'ip':%1$s}],'startTime':%2$s,'conditions':[%3$s],\
                'initContainerStatuses':[%4$s],'containerStatuses':[%5$s,%6$s]}}""".formatted(address(number), TIME,
                list(types.length, i -> "{'type':'" + types[i] + "','observedGeneration':1,'lastTransitionTime':" + TIME
                        + "," + (i == 2 || i == 3 ? state : "'status':'True'") + "}"),
                containerStatus("setup", number, true), containerStatus("app", number, ready),
                containerStatus("proxy", number, ready)));
    }

    private static String containerStatus(String name, int number, boolean ready) {
        return """
                {'name':'%1$s','state':{'running':{'startedAt':%2$s}},'lastState':{},'ready':%3$s,'restartCount':0,\
                'image':'registry.example.com/shop/%1$s:1','imageID':'registry.example.com/shop/%1$s@sha256:%4$064d',\
                'started':true,'containerID':'containerd://%4$064d','resources':%5$s,\
                'allocatedResources':{'cpu':'100m','memory':'128Mi'},\
                'user':{'linux':{'uid':1000,'gid':0,'supplementalGroups':[0]}},'volumeMounts':[%6$s,\
                {'name':'kube-api-access-bcdfg','mountPath':'/var/run/secrets/kubernetes.io/serviceaccount',\
                'readOnly':true,'recursiveReadOnly':'Disabled'}]}""".formatted(name, TIME, ready, number, RESOURCES,
                MOUNTS);
    }

    private static String target(int number) {
        return "'nodeName':'node-" + number + "','targetRef':{'kind':'Pod','namespace':'default','name':'app-5d8c7b9f6-"
                + number + "','uid':'6f1c2a9e-77aa-4d0e-8c11-00000000" + number + "'}";
    }

    /** Returns Endpoints with 100 consecutive addresses. */
    static byte[] endpoints(int first) {
        return json("{'apiVersion':'v1','kind':'Endpoints','metadata':{'name':'app'},'subsets':[{'addresses':["
                + list(100, i -> "{'ip':" + address(first + i) + "," + target(first + i) + "}")
                + "],'ports':[{'port':8080,'protocol':'TCP'}]}]}");
    }

    /** Returns an EndpointSlice with 100 consecutive addresses. */
    static byte[] slice(int first) {
        return json("{'apiVersion':'discovery.k8s.io/v1','kind':'EndpointSlice','metadata':{'name':'app'},"
                + "'addressType':'IPv4','ports':[{'name':'','port':8080,'protocol':'TCP'}],'endpoints':["
                + list(100, i -> "{'addresses':[" + address(first + i) + "],'zone':'a'," + target(first + i)
                        + ",'conditions':{'ready':true,'serving':true,'terminating':false}}")
                + "]}");
    }

    static byte[] event(int number) {
        return json("""
                {'apiVersion':'v1','kind':'Event','metadata':{'namespace':'default','name':'app-5d8c7b9f6-bcdfg.%x'},\
                'involvedObject':{'apiVersion':'v1','kind':'Pod','name':'app-5d8c7b9f6-bcdfg','namespace':'default',\
                'uid':'6f1c2a9e-77aa-4d0e-8c11-000000000000','fieldPath':'spec.containers{app}'},'reason':'Pulled',\
                'message':'Container image registry.example.com/shop/app:1 already present on machine',\
                'type':'Normal','source':{'component':'kubelet','host':'node-1'},'firstTimestamp':%2$s,\
                'lastTimestamp':%2$s,'count':1,'reportingComponent':'kubelet','reportingInstance':'node-1'}"""
                .formatted(number, TIME));
    }

    /** The definition of the custom resources that {@link #widget} returns. */
    static byte[] definition() {
        return json("""
                {'metadata':{'name':'widgets.example.com'},'status':{'acceptedNames':{'plural':'widgets',\
                'kind':'Widget'}},'spec':{'group':'example.com','scope':'Namespaced','names':{'plural':'widgets',\
                'kind':'Widget'},'versions':[{'name':'v1','served':true,'storage':true,'subresources':{'status':{}},\
                'schema':{'openAPIV3Schema':{'type':'object','properties':{'spec':{'type':'object',\
                'required':['image'],'properties':{'image':{'type':'string','maxLength':200},\
                'replicas':{'type':'integer','minimum':0,'default':1},\
                'settings':{'type':'object','additionalProperties':{'type':'string'}},\
                'routes':{'type':'array','x-kubernetes-list-type':'map','x-kubernetes-list-map-keys':['name'],\
                'items':{'type':'object','required':['name'],'properties':{\
                'name':{'type':'string','pattern':'^[a-z0-9-]+$'},'url':{'type':'string'},\
                'weight':{'type':'integer'},'protocol':{'type':'string','enum':['TCP','UDP'],'default':'TCP'}}}}}},\
                'status':{'type':'object','properties':{'phase':{'type':'string'},'conditions':{'type':'array',\
                'items':{'type':'object','properties':{'type':{'type':'string'},'status':{'type':'string'},\
                'lastTransitionTime':{'type':'string','format':'date-time'}}}}}}}}}}]}}""");
    }

    /** Returns a custom resource of 2 kB. */
    static byte[] widget(int number) {
        return json("{'apiVersion':'example.com/v1','kind':'Widget','metadata':{'name':'w-" + number
                + "','labels':{'app':'shop'}},'spec':{'image':'registry.example.com/shop/w:" + number + "','settings':{"
                + list(16, i -> "'setting-" + i + "':'https://w-" + number + "-" + i + ".shop.example.com/api/v1/x'")
                + "},'routes':[" + list(12, i -> "{'name':'route-" + i + "','url':'https://w-" + number
                        + ".shop.example.com/api','weight':" + i + "}")
                + "]}}");
    }

    static byte[] widgetStatus() {
        return json("{'status':{'phase':'Ready','conditions':[{'type':'Ready','status':'True','lastTransitionTime':"
                + TIME + "}]}}");
    }
}
