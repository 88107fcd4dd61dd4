package io.myriad.hollow.preflight;

import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.shell.file.FilePaths;

/** The mounts and working directories that runc cannot set up. */
record MountChecks(ContainerFiles files) {
    private static final String ROOT = "/run/containerd/io.containerd.runtime.v2.task/k8s.io/" + Refusal.CONTAINER_ID
            + "/rootfs";
    /** The files of /proc that may be replaced. */
    private static final Pattern REPLACEABLE = Pattern.compile("/proc/(cpuinfo|diskstats|meminfo|stat|swaps|uptime"
            + "|loadavg|slabinfo|net/dev|sys/kernel/ns_last_pid|sys/crypto/fips_enabled)");
    private static final String READ_ONLY = "read-only file system";

    /** Returns runc's first error, or empty. */
    String problem() {
        for (ContainerFiles.Mount mount : files.mounts()) {
            String problem = problem(mount);
            if (!problem.isEmpty()) {
                return mounting(source(mount), mount.path(), problem);
            }
        }
        String messagePath = files.container.path("terminationMessagePath").asString("/dev/termination-log");
        return Stream.of(fileOfKubelet("/etc-hosts", ContainerFiles.HOSTS),
                fileOfKubelet("/containers/" + name() + "/00000000", FilePaths.absolute("/", messagePath)),
                workingDirectory()).filter(problem -> !problem.isEmpty()).findFirst().orElse("");
    }

    private String problem(ContainerFiles.Mount mount) {
        String path = mount.path();
        if (path.equals("/")) {
            return creating(path, "mountpoint \"" + ROOT + "\" is on the top of rootfs \"" + ROOT + '"');
        }
        if (mount.plugin().isEmpty()) {
            return "";
        }
        if (path.equals("/proc") || (path.startsWith("/proc/") && !REPLACEABLE.matcher(path).matches())) {
            return creating(path, "check proc-safety of " + path + " mount: \"" + ROOT + path
                    + "\" cannot be mounted because it is "
                    + (path.equals("/proc") ? "not of type proc" : "inside /proc"));
        }
        ContainerFiles.Mount outer = files.mountOf(path.substring(0, path.lastIndexOf('/')));
        if (outer != null && outer.readOnly() && files.staysEmpty(outer)) {
            return making(path, "mkdirat " + ROOT + path + ": " + READ_ONLY);
        }
        FileInfo target = mountPoint(mount, outer);
        return (target.isDirectory() && files.find(path).isFile())
                || (target.isFile() && files.find(path).isDirectory())
                        ? wrongType(source(mount), path, mount.readOnly() || mount.isProjected())
                        : "";
    }

    /** In a volume of API objects, a kubelet creates the mount point as a directory, even in place of a key. */
    private FileInfo mountPoint(ContainerFiles.Mount mount, ContainerFiles.@Nullable Mount outer) {
        if (outer == null) {
            return files.inImage(mount.path());
        }
        return outer.isProjected() && outer.subPath().isEmpty() && !outer.volume().equals(mount.volume())
                ? FileInfo.DIRECTORY
                : FileInfo.UNKNOWN;
    }

    /** Checks the mount of a file that the kubelet provides in the pod's directory. */
    private String fileOfKubelet(String file, String path) {
        String source = Refusal.POD_DIRECTORY + file;
        if (files.cannotCreate(path)) {
            return mounting(source, path, making(path, READ_ONLY));
        }
        return files.inImage(path).isDirectory() ? mounting(source, path, wrongType(source, path, false)) : "";
    }

    private String workingDirectory() {
        String path = FilePaths.absolute("/", files.container.path("workingDir").asString(""));
        if (files.cannotCreate(path)) {
            return "mkdir " + path + ": " + READ_ONLY;
        }
        return files.find(path).isFile() ? "mkdir " + path + ": not a directory" : "";
    }

    private String name() {
        return files.container.path("name").asString("");
    }

    private String source(ContainerFiles.Mount mount) {
        if (!mount.subPath().isEmpty()) {
            return Refusal.POD_DIRECTORY + "/volume-subpaths/" + mount.volume() + "/" + name() + "/" + mount.index();
        }
        return Refusal.POD_DIRECTORY + "/volumes/"
                + (mount.plugin().isEmpty() ? "" : "kubernetes.io~" + mount.plugin() + "/") + mount.volume();
    }

    private static String mounting(String source, String path, String problem) {
        return "error mounting \"" + source + "\" to rootfs at " + Refusal.quote(path) + ": " + problem;
    }

    private static String creating(String path, String problem) {
        return "create mountpoint for " + path + " mount: " + problem;
    }

    private static String making(String path, String problem) {
        return creating(path, "make mountpoint " + Refusal.quote(path) + ": " + problem);
    }

    private static String wrongType(String source, String path, boolean readOnly) {
        return "mount src=" + source + ", dst=" + path + ", dstFd=/proc/thread-self/fd/13, flags="
                + (readOnly ? "MS_RDONLY|" : "") + "MS_BIND|MS_REC: not a directory";
    }
}
