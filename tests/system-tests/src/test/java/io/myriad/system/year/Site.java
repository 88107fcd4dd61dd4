package io.myriad.system.year;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import io.myriad.testing.FreePorts;

/**
 * One kind of installation, as scripts for a {@link Shell} whose directory has the clones {@code previous} and
 * {@code current}. Scripts use {@code $KUBECONFIG}, and {@code $ON} for the flags of the myriad command.
 *
 * @param variables further variables of all scripts
 * @param members the number of store members before the growth
 * @param install installs the previous release
 * @param upgrade upgrades to the current commit, with backups every minute
 * @param supply writes the supplied kubeconfig to {@code $KUBECONFIG}
 * @param grow adds two store members
 * @param lose makes the members with the numbers {@code $MEMBERS}, from 1, lose their disks at the same time
 * @param quorum the numbers of a majority of the members after the growth, without the first
 * @param fetchBackup copies the last scheduled backup to {@code backup.zip}
 * @param shrink removes two store members
 * @param reinstall replaces the installation by a new one of the current commit
 * @param remove removes all that the other scripts have left
 */
record Site(Map<String, String> variables, int members, String install, Job upgrade, String supply, Job grow,
        String lose,
        String quorum, String fetchBackup, Job shrink, String reinstall, String remove) {
    /** A script, and a text in its output at which it is interrupted; empty for a script that is one request. */
    record Job(String script, String halfway) {}

    static Site local() {
        return new Site(Map.of("ON", ""), 1, """
                previous/myriad build
                previous/myriad create cluster --stores 1 --apiservers 2 --controllers 2 --schedulers 2 --nodes 3""",
                new Job("myriad restart --rolling && myriad snapshot schedule backups --every 1m",
                        "Restarting controller"),
                "true", new Job("myriad scale cluster --stores 3", "Starting store-3"), """
                        cd "$MYRIAD_HOME/clusters/myriad"
                        pids=$(for member in $MEMBERS; do cut -d ' ' -f 1 "run/store-$member.pid"; done)
                        kill -STOP $pids
                        for member in $MEMBERS; do rm -r "data/store-$member"; done
                        kill -KILL $pids""", "2 3", "cp backups/myriad-latest backup.zip",
                new Job("myriad scale cluster --stores 1", "Stopping store-3"),
                "myriad delete cluster && myriad create cluster --nodes 3", "myriad delete clusters --all");
    }

    /** The checkout that Compose runs in is updated in place, as a user's is. */
    static Site compose() {
        Map<String, String> variables = new HashMap<>(Map.of("ON", "--compose", "COMPOSE_PROJECT_NAME", "myriad-year",
                "NODES", "3", "BACKUP_INTERVAL", "1m", "IMAGE_REGISTRY", "myriad-year"));
        Stream.of("APISERVER_PORT", "APISERVER_2_PORT", "DASHBOARD_PORT", "PROMETHEUS_PORT", "GRAFANA_PORT")
                .forEach(port -> variables.put(port, Integer.toString(FreePorts.one())));
        String up = "docker compose up --wait ready";
        return new Site(variables, 3, "cd previous && docker compose build --quiet && " + up,
                new Job("cd previous && git checkout --quiet --detach $COMMIT && docker/rolling-update",
                        "Updating controller"),
                "cp previous/myriad.kubeconfig $KUBECONFIG",
                new Job("myriad scale cluster --stores 5 $ON", "Starting store-5"), """
                        cd previous
                        services=$(printf 'store-%s ' $MEMBERS)
                        docker compose kill $services
                        docker compose rm --force $services
                        docker volume rm $(printf "${COMPOSE_PROJECT_NAME}_store-%s " $MEMBERS)
                        docker compose up --detach --no-deps $services""", "2 3 4 5",
                "cd previous && docker compose cp --follow-link backup:/backups/myriad-latest ../backup.zip",
                new Job("myriad scale cluster --stores 3 $ON", "Stopping store-5"),
                "cd previous && docker compose down --volumes && rm .env && " + up,
                "cd previous && docker compose --profile '*' down --volumes");
    }

    /** The host is the real node of {@code tests/upstream/framework/host.sh}. */
    static Site helm() {
        String home = System.getenv().getOrDefault("HOST_HOME",
                System.getProperty("user.home") + "/.cache/myriad-host");
        String host = "--kubeconfig " + home + "/data/kubeconfig --namespace year";
        String images = "PATH=" + home
                + "/bin:$PATH %s/docker/images containerd /run/myriad-host/containerd.sock > images.log 2>&1\n";
        String values = " --set store.replicas=1,hollowNodes.nodes=3,apiserver.service.type=NodePort,"
                + "apiserver.service.nodePort=30443,apiserver.endpoint=10.77.0.1:30443";
        String rollout = "\nfor workload in $(kubectl $HOST get statefulsets,deployments --output name); do"
                + " kubectl $HOST rollout status $workload; done";
        String upgrade = "helm $HOST upgrade myriad current/helm/myriad --reset-then-reuse-values --set ";
        return new Site(Map.of("ON", "--release myriad " + host, "HOST", host), 1,
                "current/tests/upstream/framework/host.sh start > host.log 2>&1\nkubectl $HOST create namespace year\n"
                        + images.formatted("previous") + "helm $HOST install myriad previous/helm/myriad" + values
                        + rollout,
                new Job(images.formatted("current") + upgrade + "backup.interval=1m" + rollout, ""), """
                        kubectl $HOST get secret myriad-pki --output 'jsonpath={.data.admin\\.conf}' | base64 -d \\
                          | sed 's#server: .*#server: https://10.77.0.1:30443#' > $KUBECONFIG""",
                new Job(upgrade + "store.replicas=3" + rollout + """

                        if helm $HOST rollback myriad; then exit 1; fi
                        if kubectl $HOST scale statefulset myriad-store --replicas 1; then exit 1; fi
                        """ + upgrade + "store.replicas=3" + rollout, ""), """
                        ordinals=$(for member in $MEMBERS; do echo $((member - 1)); done)
                        kubectl $HOST delete --wait=false $(printf 'pvc/data-myriad-store-%s ' $ordinals)
                        kubectl $HOST delete $(printf 'pod/myriad-store-%s ' $ordinals)""", "2 3",
                "kubectl $HOST exec deployment/myriad-backup -- cat /backups/myriad-latest > backup.zip",
                new Job("myriad scale cluster --stores 1 $ON\n" + upgrade + "store.replicas=1" + rollout,
                        "Stopping myriad-store-2"),
                "helm $HOST uninstall myriad --wait\nkubectl $HOST delete pvc,secrets --all\n"
                        + "helm $HOST install myriad current/helm/myriad" + values + rollout,
                "kubectl $HOST get pods || true; current/tests/upstream/framework/host.sh clean");
    }
}
