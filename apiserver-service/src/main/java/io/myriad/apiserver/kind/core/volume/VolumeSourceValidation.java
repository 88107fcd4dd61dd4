package io.myriad.apiserver.kind.core.volume;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.validation.Check;

/** Validates the volume sources that pods and persistent volumes have in common. */
public final class VolumeSourceValidation {
    private static final List<String> HOST_PATH_TYPES = List.of("", "BlockDevice", "CharDevice", "Directory",
            "DirectoryOrCreate", "File", "FileOrCreate", "Socket");
    private static final Pattern INITIATOR = Pattern
            .compile("iqn\\.\\d{4}-\\d{2}\\.[0-9A-Za-z.-]+:[^,;*&$|\\s]+|eui.[0-9A-Za-z]{16}|naa.[0-9A-Za-z]{32}");
    private static final int BYTE = 255;
    private static final int DRIVER_NAME_LIMIT = 63;
    private static final int TENANT_LIMIT = 64;
    private static final int PORTAL_LIMIT = 64;

    public static final String FLEX = "flexVolume";

    /** The sources of pod volumes, in the order in which upstream validates them. */
    public static final List<String> OF_PODS = List.of("emptyDir", "hostPath", "gitRepo", "gcePersistentDisk",
            "awsElasticBlockStore", "secret", "nfs", "iscsi", "glusterfs", "flocker", "persistentVolumeClaim", "rbd",
            "cinder", "cephfs", "quobyte", "downwardAPI", "fc", "flexVolume", "configMap", "azureFile",
            "vsphereVolume", "photonPersistentDisk", "portworxVolume", "azureDisk", "storageos", "projected", "scaleIO",
            "csi", "ephemeral", "image");
    /** The sources of PersistentVolumes, in the order in which upstream validates them. */
    public static final List<String> PERSISTENT = List.of("hostPath", "gcePersistentDisk", "awsElasticBlockStore",
            "glusterfs", "flocker", "nfs", "rbd", "quobyte", "cephfs", "iscsi", "cinder", "fc", "flexVolume",
            "azureFile", "vsphereVolume", "photonPersistentDisk", "portworxVolume", "azureDisk", "scaleIO", "local",
            "storageos", "csi");

    /** The required fields by volume source. */
    private static final Map<String, List<String>> REQUIRED = Map.ofEntries(
            Map.entry("hostPath", List.of("path")), Map.entry("local", List.of("path")),
            Map.entry("gcePersistentDisk", List.of("pdName")), Map.entry("gitRepo", List.of("repository")),
            Map.entry("awsElasticBlockStore", List.of("volumeID")), Map.entry("nfs", List.of("server", "path")),
            Map.entry("iscsi", List.of("targetPortal", "iqn")), Map.entry("glusterfs", List.of("endpoints", "path")),
            Map.entry("quobyte", List.of("registry", "volume")), Map.entry("rbd", List.of("monitors", "image")),
            Map.entry("flexVolume", List.of("driver")), Map.entry("cinder", List.of("volumeID")),
            Map.entry("cephfs", List.of("monitors")), Map.entry("azureFile", List.of("secretName", "shareName")),
            Map.entry("azureDisk", List.of("diskName", "diskURI")), Map.entry("csi", List.of("driver")),
            Map.entry("vsphereVolume", List.of("volumePath")), Map.entry("portworxVolume", List.of("volumeID")),
            Map.entry("photonPersistentDisk", List.of("pdID")), Map.entry("storageos", List.of("volumeName")),
            Map.entry("scaleIO", List.of("gateway", "system", "volumeName")),
            Map.entry("persistentVolumeClaim", List.of("claimName")));

    private VolumeSourceValidation() {}

    /** Returns the volume's first source in {@code order}, and reports any others as forbidden. Null if it has none. */
    public static @Nullable String only(Check volume, List<String> order) {
        List<String> sources = order.stream().filter(field -> volume.at(field).present()).toList();
        if (sources.isEmpty()) {
            volume.fresh().add(FieldError.required(volume.path(), "must specify a volume type"));
            return null;
        }
        for (String field : sources.subList(1, sources.size())) {
            if (order == PERSISTENT && field.equals(FLEX)) {
                // Upstream validates an additional flexVolume source but does not report it as a second type.
                continue;
            }
            // Upstream's error paths spell these two differently.
            Check source = volume
                    .at(field.equals("cephfs") ? "cephFS" : field.equals("downwardAPI") ? "downwarAPI" : field);
            source.forbidden("may not specify more than 1 volume type");
        }
        return sources.getFirst();
    }

    /**
     * Validates a volume source.
     *
     * @param persistent whether it belongs to a PersistentVolume, whose secret references include a namespace
     * @param volumeName the name of the volume
     */
    public static void validate(Check source, String kind, boolean persistent, String volumeName) {
        for (String field : REQUIRED.getOrDefault(kind, List.of())) {
            source.at(field).required();
        }
        switch (kind) {
            case "hostPath", "local" -> {
                noBacksteps(source.at("path"));
                if (source.at("path").empty()) {
                    return;
                }
                source.at("type").oneOfWhenPresent(HOST_PATH_TYPES.toArray(String[]::new));
            }
            case "gitRepo" -> descending(source.at("directory"));
            case "gcePersistentDisk", "awsElasticBlockStore" -> source.at("partition").range(0, BYTE);
            case "nfs" -> {
                if (!source.at("path").text().startsWith("/")) {
                    source.at("path").fresh().invalid("must be an absolute path");
                }
            }
            case "iscsi" -> iscsi(source, persistent, volumeName);
            case "fc" -> fibreChannel(source);
            case "glusterfs" -> source.at("endpointsNamespace").matches(Names::dns1123Label);
            case "quobyte" -> quobyte(source);
            case "flocker" -> flocker(source);
            case "flexVolume" -> source.at("options").entries(VolumeSourceValidation::flexOption);
            case "cinder", "storageos" -> {
                secret(source.at("secretRef"), persistent);
                if (kind.equals("storageos")) {
                    source.at("volumeName").named(Names::dns1123Label);
                    source.at("volumeNamespace").named(Names::dns1123Label);
                }
            }
            case "azureFile" -> {
                if (source.at("secretNamespace").present()) {
                    source.at("secretNamespace").required();
                }
            }
            case "azureDisk" -> azureDisk(source);
            case "csi" -> csi(source, persistent);
            default -> {}
        }
    }

    private static void secret(Check secret, boolean namespaced) {
        if (secret.present()) {
            secret.at("name").required();
            if (namespaced) {
                secret.at("namespace").required();
            }
        }
    }

    private static void iscsi(Check source, boolean persistent, String volumeName) {
        if (!source.at("iqn").empty()) {
            initiator(source.at("iqn"));
        }
        // Upstream's error path has this field in lower case.
        initiator(source.at("initiatorname").on(source.at("initiatorName").value()));
        source.at("lun").range(0, BYTE);
        if ((source.at("chapAuthDiscovery").isTrue() || source.at("chapAuthSession").isTrue())
                && !source.at("secretRef").present()) {
            source.at("secretRef").required();
        } else if (persistent && source.at("secretRef").present()) {
            source.at("secretRef").at("name").required();
        }
        Check portal = source.at("targetPortal");
        if (persistent && source.at("initiatorName").present()
                && volumeName.length() + 1 + portal.text().length() > PORTAL_LIMIT) {
            source.at("targetportal").on(portal.value())
                    .invalid("must be shorter: with the volume's name and a colon it may have 64 characters");
        }
    }

    private static void initiator(Check name) {
        if (name.present() && !INITIATOR.matcher(name.text()).matches()) {
            name.invalid("must be valid format starting with iqn, eui, or naa");
        }
    }

    private static void fibreChannel(Check source) {
        Check names = source.at("targetWWNs");
        boolean ids = !source.at("wwids").empty();
        if (names.empty() && !ids) {
            names.required("must specify either targetWWNs or wwids, but not both");
        } else if (!names.empty() && ids) {
            names.invalid("targetWWNs and wwids can not be specified simultaneously");
        }
        if (!names.empty() && !source.at("lun").present()) {
            source.at("lun").required("lun is required if targetWWNs is specified");
        } else if (!names.empty()) {
            source.at("lun").range(0, BYTE);
        }
    }

    private static void quobyte(Check source) {
        Check registry = source.at("registry");
        if (registry.empty()) {
            return;
        }
        if (source.at("tenant").text().length() > TENANT_LIMIT) {
            source.at("tenant").add(FieldError.required(source.at("tenant").path(), "may have 64 characters at most"));
            return;
        }
        for (String pair : registry.text().split(",", -1)) {
            if (!pair.matches("[^:\\[\\]]*:[^:\\[\\]]*|\\[[^\\[\\]]*]:[^:\\[\\]]*")) {
                registry.fresh().invalid("must be a host:port pair or multiple pairs separated by commas");
            }
        }
    }

    private static void flocker(Check source) {
        boolean named = !source.at("datasetName").empty();
        if (named == !source.at("datasetUUID").empty()) {
            if (named) {
                source.invalid("datasetName and datasetUUID can not be specified simultaneously");
            } else {
                source.add(FieldError.required(source.path(), "one of datasetName and datasetUUID is required"));
            }
        }
        if (source.at("datasetName").text().indexOf('/') >= 0) {
            source.at("datasetName").invalid("must not contain '/'");
        }
    }

    private static void flexOption(String name, Check option) {
        int slash = name.indexOf('/');
        String domain = "." + (slash < 0 ? name : name.substring(0, slash)).toLowerCase(Locale.ROOT);
        if (domain.endsWith(".kubernetes.io") || domain.endsWith(".k8s.io")) {
            option.invalid("kubernetes.io and k8s.io namespaces are reserved");
        }
    }

    private static void azureDisk(Check source) {
        source.at("cachingMode").oneOfWhenPresent("None", "ReadOnly", "ReadWrite");
        Check kind = source.at("kind").oneOfWhenPresent("Dedicated", "Managed", "Shared");
        if (!kind.present()) {
            return;
        }
        Check uri = source.at("diskURI");
        String start = kind.is("Managed") ? "/subscriptions/" : "https://";
        if (!uri.text().startsWith(start)) {
            uri.fresh().add(FieldError.notSupported(uri.path(), uri.text(), List.of(start + "...")));
        }
    }

    private static void csi(Check source, boolean persistent) {
        driverName(source.at("driver"));
        if (!persistent) {
            secret(source.at("nodePublishSecretRef"), false);
            source.at("name").on(source.at("nodePublishSecretRef").at("name").value())
                    .named(Names::dns1123Subdomain);
            return;
        }
        source.at("volumeHandle").required();
        for (String field : new String[]{"controllerPublishSecretRef", "controllerExpandSecretRef",
                "nodePublishSecretRef", "nodeExpandSecretRef"}) {
            secret(source.at(field), true);
            source.at(field).at("name").named(Names::dns1123Subdomain);
            source.at(field).at("namespace").named(Names::dns1123Label);
        }
    }

    /** Validates a CSI driver name. The caller checks whether it is required. */
    public static void driverName(Check name) {
        if (name.text().length() > DRIVER_NAME_LIMIT) {
            name.fresh().add(FieldError.tooLong(name.path(), DRIVER_NAME_LIMIT));
        }
        name.named(text -> Names.dns1123Subdomain(text.toLowerCase(Locale.ROOT)));
    }

    public static void noBacksteps(Check path) {
        if (List.of(path.text().split("/")).contains("..")) {
            path.invalid("must not contain '..'");
        }
    }

    public static void descending(Check path) {
        if (path.text().startsWith("/")) {
            path.fresh().invalid("must be a relative path");
        }
        noBacksteps(path);
    }

    /** Validates a relative path that must stay inside the volume. */
    public static void inside(Check path) {
        descending(path);
        if (path.text().startsWith("..") && !path.text().startsWith("../")) {
            path.fresh().invalid("must not start with '..'");
        }
    }
}
