package io.myriad.api.version;

/** The feature gates that Myriad's code asks for, by upstream's names, and the changes that upstream made without a gate. */
public enum Feature {
    ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION("AllowUnsafeMalformedObjectDeletion"),
    AUTHORIZE_POD_WEBSOCKET_UPGRADE_CREATE_PERMISSION("AuthorizePodWebsocketUpgradeCreatePermission"),
    CLEARING_NOMINATED_NODE_NAME_AFTER_BINDING("ClearingNominatedNodeNameAfterBinding"),
    CLUSTER_TRUST_BUNDLE("ClusterTrustBundle"),
    COMPONENT_FLAGZ("ComponentFlagz"),
    COMPONENT_STATUSZ("ComponentStatusz"),
    CONSTRAINED_IMPERSONATION("ConstrainedImpersonation"),
    CONTAINER_RESTART_RULES("ContainerRestartRules"),
    CSI_SERVICE_ACCOUNT_TOKEN_SECRETS("CSIServiceAccountTokenSecrets"),
    DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS("DeploymentReplicaSetTerminatingReplicas"),
    DRA_CONSUMABLE_CAPACITY("DRAConsumableCapacity"),
    DRA_DEVICE_BINDING_CONDITIONS("DRADeviceBindingConditions"),
    DRA_DEVICE_TAINT_RULES("DRADeviceTaintRules"),
    DRA_DEVICE_TAINTS("DRADeviceTaints"),
    DRA_RESOURCE_CLAIM_GRANULAR_STATUS_AUTHORIZATION("DRAResourceClaimGranularStatusAuthorization"),
    EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES("ExcludeAdmissionWebhookVirtualResources"),
    EXTEND_WEB_SOCKETS_TO_KUBELET("ExtendWebSocketsToKubelet"),
    HPA_GENERATION("HPAGeneration"),
    HPA_SCALE_TO_ZERO("HPAScaleToZero"),
    IMAGE_VOLUME("ImageVolume"),
    IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING("InPlacePodLevelResourcesVerticalScaling"),
    IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS("InPlacePodVerticalScalingInitContainers"),
    MANIFEST_BASED_ADMISSION_CONTROL_CONFIG("ManifestBasedAdmissionControlConfig"),
    MAX_UNAVAILABLE_STATEFUL_SET("MaxUnavailableStatefulSet"),
    MUTABLE_CSI_NODE_ALLOCATABLE_COUNT("MutableCSINodeAllocatableCount"),
    MUTABLE_POD_RESOURCES_FOR_SUSPENDED_JOBS("MutablePodResourcesForSuspendedJobs"),
    MUTABLE_SCHEDULING_DIRECTIVES_FOR_SUSPENDED_JOBS("MutableSchedulingDirectivesForSuspendedJobs"),
    MUTATING_ADMISSION_POLICY("MutatingAdmissionPolicy"),
    NODE_DECLARED_FEATURES("NodeDeclaredFeatures"),
    PERSISTENT_VOLUME_CLAIM_UNUSED_SINCE_TIME("PersistentVolumeClaimUnusedSinceTime"),
    POD_CERTIFICATE_REQUEST("PodCertificateRequest"),
    POD_LEVEL_RESOURCES_FIX_DEFAULTING("PodLevelResourcesFixDefaulting"),
    POD_LEVEL_RESOURCES_FIX_KUBELET_QOS_CLASS("PodLevelResourcesFixKubeletQOSClass"),
    POD_TOPOLOGY_LABELS_ADMISSION("PodTopologyLabelsAdmission"),
    RELAXED_SERVICE_NAME_VALIDATION("RelaxedServiceNameValidation"),
    RESTART_ALL_CONTAINERS_ON_CONTAINER_EXITS("RestartAllContainersOnContainerExits"),
    SELINUX_MOUNT("SELinuxMount"),
    SERVICE_CIDR_STATUS_FIELD_WIPING("ServiceCIDRStatusFieldWiping"),
    STORAGE_CAPACITY_SCORING("StorageCapacityScoring"),
    STORAGE_VERSION_MIGRATOR("StorageVersionMigrator"),
    STRICT_IP_CIDR_VALIDATION("StrictIPCIDRValidation"),
    VOLUME_LIMIT_SCALING("VolumeLimitScaling"),

    // The changes in changes.txt.
    DEVICE_SCORING("DeviceScoring"),
    BALANCE_IMPROVEMENT_SCORING("BalanceImprovementScoring"),
    CEL_LISTS_EXTENSION("CelListsExtension"),
    PREFER_CLOSE_WARNING("PreferCloseWarning"),
    DRIVER_NAME_WARNING("DriverNameWarning"),
    EXTERNAL_IPS_WARNING("ExternalIpsWarning"),
    POD_RESIZE_VALIDATOR("PodResizeValidator"),
    PRESERVED_CLAIM_STATUSES("PreservedClaimStatuses"),
    IMMUTABLE_STATEFUL_SET_FIELDS("ImmutableStatefulSetFields"),
    RETAINED_ENDPOINTS("RetainedEndpoints"),
    STATIC_SUFFIX_WARNING("StaticSuffixWarning"),
    RETAINED_RESOURCE_HEALTH("RetainedResourceHealth"),
    NO_SECRETS_COLUMN("NoSecretsColumn"),
    FAILED_CONTAINER_STATUS("FailedContainerStatus"),
    DEFAULT_INGRESS_CLASS_MARK("DefaultIngressClassMark"),
    KERNEL_ARCHITECTURE("KernelArchitecture"),
    EFFECTIVE_STORAGE_CLASS_MARK("EffectiveStorageClassMark"),
    DEFINITION_COLUMNS("DefinitionColumns"),
    NAMED_AUTHORIZER_REASONS("NamedAuthorizerReasons");

    private final String gate;

    Feature(String gate) {
        this.gate = gate;
    }

    /** Returns its name in {@code --feature-gates} or {@code changes.txt}. */
    public String gate() {
        return gate;
    }
}
