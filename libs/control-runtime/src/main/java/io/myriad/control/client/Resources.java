package io.myriad.control.client;

import io.myriad.api.GroupVersionResource;

/** The built-in resources that the control plane itself uses. */
public final class Resources {
    public static final GroupVersionResource PODS = core("pods");
    public static final GroupVersionResource NODES = core("nodes");
    public static final GroupVersionResource SERVICES = core("services");
    public static final GroupVersionResource ENDPOINTS = core("endpoints");
    public static final GroupVersionResource EVENTS = core("events");
    public static final GroupVersionResource NAMESPACES = core("namespaces");
    public static final GroupVersionResource CONFIG_MAPS = core("configmaps");
    public static final GroupVersionResource SECRETS = core("secrets");
    public static final GroupVersionResource SERVICE_ACCOUNTS = core("serviceaccounts");
    public static final GroupVersionResource PERSISTENT_VOLUMES = core("persistentvolumes");
    public static final GroupVersionResource PERSISTENT_VOLUME_CLAIMS = core("persistentvolumeclaims");
    public static final GroupVersionResource REPLICATION_CONTROLLERS = core("replicationcontrollers");
    public static final GroupVersionResource RESOURCE_QUOTAS = core("resourcequotas");
    public static final GroupVersionResource DEPLOYMENTS = new GroupVersionResource("apps", "v1", "deployments");
    public static final GroupVersionResource REPLICA_SETS = new GroupVersionResource("apps", "v1", "replicasets");
    public static final GroupVersionResource STATEFUL_SETS = new GroupVersionResource("apps", "v1", "statefulsets");
    public static final GroupVersionResource DAEMON_SETS = new GroupVersionResource("apps", "v1", "daemonsets");
    public static final GroupVersionResource CONTROLLER_REVISIONS = new GroupVersionResource("apps", "v1",
            "controllerrevisions");
    public static final GroupVersionResource HORIZONTAL_POD_AUTOSCALERS = new GroupVersionResource("autoscaling", "v2",
            "horizontalpodautoscalers");
    public static final GroupVersionResource JOBS = new GroupVersionResource("batch", "v1", "jobs");
    public static final GroupVersionResource CRON_JOBS = new GroupVersionResource("batch", "v1", "cronjobs");
    public static final GroupVersionResource LEASES = new GroupVersionResource("coordination.k8s.io", "v1", "leases");
    public static final GroupVersionResource ENDPOINT_SLICES = new GroupVersionResource("discovery.k8s.io", "v1",
            "endpointslices");
    public static final GroupVersionResource INGRESSES = new GroupVersionResource("networking.k8s.io", "v1",
            "ingresses");
    public static final GroupVersionResource NEW_EVENTS = new GroupVersionResource("events.k8s.io", "v1", "events");
    public static final GroupVersionResource VALIDATING_ADMISSION_POLICIES = new GroupVersionResource(
            "admissionregistration.k8s.io", "v1", "validatingadmissionpolicies");
    public static final GroupVersionResource CLUSTER_ROLES = new GroupVersionResource("rbac.authorization.k8s.io", "v1",
            "clusterroles");
    public static final GroupVersionResource SIGNING_REQUESTS = new GroupVersionResource("certificates.k8s.io", "v1",
            "certificatesigningrequests");
    public static final GroupVersionResource CLUSTER_TRUST_BUNDLES = new GroupVersionResource("certificates.k8s.io",
            "v1", "clustertrustbundles");
    public static final GroupVersionResource POD_CERTIFICATE_REQUESTS = new GroupVersionResource("certificates.k8s.io",
            "v1", "podcertificaterequests");
    public static final GroupVersionResource SERVICE_CIDRS = new GroupVersionResource("networking.k8s.io", "v1",
            "servicecidrs");
    public static final GroupVersionResource IP_ADDRESSES = new GroupVersionResource("networking.k8s.io", "v1",
            "ipaddresses");
    public static final GroupVersionResource POD_DISRUPTION_BUDGETS = new GroupVersionResource("policy", "v1",
            "poddisruptionbudgets");
    public static final GroupVersionResource RESOURCE_SLICES = new GroupVersionResource("resource.k8s.io", "v1",
            "resourceslices");
    public static final GroupVersionResource STORAGE_CLASSES = storage("storageclasses");
    public static final GroupVersionResource CSI_DRIVERS = storage("csidrivers");
    public static final GroupVersionResource CSI_NODES = storage("csinodes");
    public static final GroupVersionResource CSI_STORAGE_CAPACITIES = storage("csistoragecapacities");
    public static final GroupVersionResource VOLUME_ATTACHMENTS = storage("volumeattachments");
    public static final GroupVersionResource VOLUME_ATTRIBUTES_CLASSES = storage("volumeattributesclasses");
    public static final GroupVersionResource CUSTOM_RESOURCE_DEFINITIONS = new GroupVersionResource(
            "apiextensions.k8s.io", "v1", "customresourcedefinitions");

    private Resources() {}

    private static GroupVersionResource storage(String resource) {
        return new GroupVersionResource("storage.k8s.io", "v1", resource);
    }

    private static GroupVersionResource core(String resource) {
        return new GroupVersionResource("", "v1", resource);
    }
}
