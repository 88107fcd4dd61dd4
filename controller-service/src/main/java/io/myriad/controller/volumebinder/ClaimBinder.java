package io.myriad.controller.volumebinder;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.CachedStorageClass;
import io.myriad.controller.model.CachedVolume;
import io.myriad.controller.model.ClaimUse;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Pod;
import io.myriad.model.storage.ClaimSpec;
import io.myriad.model.storage.PersistentVolume;

/** Binds each claim to a matching volume, or requests dynamic provisioning. */
final class ClaimBinder implements LoopController {
    private static final int WORKERS = 8;
    /** Maps migrated in-tree volume plugins to the CSI drivers that replace them. */
    private static final Map<String, String> MIGRATED = Map.of("kubernetes.io/aws-ebs", "ebs.csi.aws.com",
            "kubernetes.io/azure-disk", "disk.csi.azure.com", "kubernetes.io/azure-file", "file.csi.azure.com",
            "kubernetes.io/gce-pd", "pd.csi.storage.gke.io", "kubernetes.io/cinder", "cinder.csi.openstack.org",
            "kubernetes.io/portworx-volume", "pxd.portworx.com", "kubernetes.io/vsphere-volume",
            "csi.vsphere.vmware.com");

    private final Informer<CachedClaim> claims;
    private final Informer<CachedVolume> volumes;
    private final Informer<CachedStorageClass> classes;
    private final Informer<Pod> pods;
    private final EventRecorder recorder;
    private final VolumeWrites<ObjectKey> writes;
    /** The volumes that are being bound to a claim but still appear available in the cache. */
    private final Set<String> taken = ConcurrentHashMap.newKeySet();
    private final ControlLoop<ObjectKey> loop;

    ClaimBinder(EventRecorder recorder, ControllerContext context) {
        this.claims = context.informers().volumeClaims();
        this.volumes = context.informers().volumes();
        this.classes = context.informers().storageClasses();
        this.pods = context.informers().pods();
        this.recorder = recorder;
        this.writes = new VolumeWrites<>(context);
        this.loop = ControlLoop.over(claims, context, WORKERS, this::reconcile);
        claims.addHandler(ControlLoop.enqueueing(loop));
        volumes.addHandler(new VolumeHandler());
        pods.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, Pod now, boolean initial) {
                if (!initial) {
                    for (ClaimUse use : now.claims()) {
                        loop.enqueue(new ObjectKey(key.namespace(), use.claim()));
                    }
                }
            }
        });
    }

    /** Enqueues the claim that a changed volume references. */
    private final class VolumeHandler implements InformerHandler<CachedVolume> {
        @Override
        public void added(ObjectKey key, CachedVolume now, boolean initial) {
            wake(now);
        }

        @Override
        public void updated(ObjectKey key, CachedVolume before, CachedVolume now) {
            if (now.claim() != null) {
                taken.remove(key.name());
            }
            wake(now);
        }

        @Override
        public void deleted(ObjectKey key, CachedVolume last) {
            taken.remove(key.name());
            wake(last);
        }

        private void wake(CachedVolume volume) {
            ObjectKey claim = volume.claim();
            if (claim != null) {
                loop.enqueue(claim);
            }
        }
    }

    @Override
    public ControlLoop<ObjectKey> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        CachedClaim claim = claims.get(key);
        if (claim == null) {
            writes.forget(key);
            return Requeue.NONE;
        }
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        ObjectNode tree = claim.object().tree();
        ApiErrors.ignoreNotFound(() -> {
            if (Binding.has(tree, Binding.BIND_COMPLETED)) {
                keepBound(claim, tree);
            } else if (claim.fields().volumeName().isEmpty()) {
                findVolume(claim, tree);
            } else {
                bindToWanted(claim, tree);
            }
        });
        return Requeue.NONE;
    }

    // ---- claims without a volume name

    private void findVolume(CachedClaim claim, ObjectNode tree) {
        CachedStorageClass storageClass = claim.fields().storageClassName() == null
                ? null
                : classes.get("", claim.fields().storageClassName());
        boolean delayed = storageClass != null && storageClass.fields().waitsForFirstConsumer();
        CachedVolume volume = choose(claim, tree, delayed);
        if (volume != null) {
            try {
                bind(claim, tree, volume);
            } catch (RuntimeException e) {
                taken.remove(volume.meta().name());
                throw e;
            }
            return;
        }
        CachedStorageClass standard = claim.fields().storageClassName() == null ? defaultClass() : null;
        if (standard != null) {
            tree.withObject("spec").put("storageClassName", standard.name());
            writes.claim(claim.meta().key(), tree);
            return;
        }
        if (delayed && !Binding.has(tree, Binding.SELECTED_NODE)) {
            explainDelay(claim);
        } else if (claim.fields().storageClassName() != null && !claim.fields().storageClassName().isEmpty()) {
            provision(claim, tree, storageClass);
            return;
        } else {
            recorder.record(Event.normal(claim.object().reference(), "FailedBinding",
                    "no persistent volumes available for this claim and no storage class is set"));
        }
        pending(claim, tree);
    }

    private @Nullable CachedVolume choose(CachedClaim claim, ObjectNode tree, boolean delayed) {
        ClaimSpec spec = ClaimSpec.of(tree);
        CachedVolume reserved = best(spec,
                volumes.byIndex(ClusterInformers.VOLUMES_BY_CLAIM, claim.meta().key().toString()));
        if (reserved != null || delayed) {
            return reserved;
        }
        List<CachedVolume> free = volumes.byIndex(ClusterInformers.FREE_VOLUMES_BY_CLASS, spec.className());
        while (true) {
            CachedVolume best = best(spec, free.stream().filter(volume -> !taken.contains(volume.name())).toList());
            if (best == null || taken.add(best.name())) {
                return best;
            }
        }
    }

    private static @Nullable CachedVolume best(ClaimSpec spec, List<CachedVolume> volumes) {
        return volumes.stream().filter(volume -> spec.accepts(volume.fields()))
                .min(Comparator.comparing(CachedVolume::fields, PersistentVolume.BEST_FIRST)).orElse(null);
    }

    /** Returns the newest default StorageClass, or null. */
    private @Nullable CachedStorageClass defaultClass() {
        return classes.values().stream().filter(one -> one.fields().isDefault())
                .min(Comparator.comparing((CachedStorageClass one) -> one.object().meta().created()).reversed()
                        .thenComparing(CachedStorageClass::name))
                .orElse(null);
    }

    private void explainDelay(CachedClaim claim) {
        List<String> waiting = pods.byIndex(ClusterInformers.PODS_BY_CLAIM, claim.meta().key().toString()).stream()
                .filter(pod -> pod.nodeName().isEmpty() && !pod.finished()).map(pod -> pod.meta().name()).toList();
        recorder.record(waiting.isEmpty()
                ? Event.normal(claim.object().reference(), "WaitForFirstConsumer",
                        "waiting for first consumer to be created before binding")
                : Event.normal(claim.object().reference(), "WaitForPodScheduled", "waiting for pod"
                        + (waiting.size() > 1 ? "s " : " ") + String.join(",", waiting) + " to be scheduled"));
    }

    /** Annotates a claim for the external provisioner of its class. */
    private void provision(CachedClaim claim, ObjectNode tree, @Nullable CachedStorageClass storageClass) {
        if (storageClass == null) {
            failProvisioning(claim,
                    "storageclass.storage.k8s.io \"" + claim.fields().storageClassName() + "\" not found");
            return;
        }
        String provisioner = MIGRATED.getOrDefault(storageClass.fields().provisioner(),
                storageClass.fields().provisioner());
        if (provisioner.startsWith("kubernetes.io/")) {
            failProvisioning(claim, "no volume plugin matched name: " + provisioner);
            return;
        }
        if (!Binding.annotation(tree, Binding.PROVISIONER).equals(provisioner)) {
            Binding.annotate(tree, Binding.BETA_PROVISIONER, provisioner);
            Binding.annotate(tree, Binding.PROVISIONER, provisioner);
            writes.claim(claim.meta().key(), tree);
        }
        recorder.record(Event.normal(claim.object().reference(), "ExternalProvisioning",
                "Waiting for a volume to be created either by the external provisioner '" + provisioner
                        + "' or manually by the system administrator. If volume creation is delayed, please verify "
                        + "that the provisioner is running and correctly registered."));
    }

    private void failProvisioning(CachedClaim claim, String why) {
        recorder.record(Event.warning(claim.object().reference(), "ProvisioningFailed", why));
    }

    // ---- claims with a volume name

    private void bindToWanted(CachedClaim claim, ObjectNode tree) {
        CachedVolume volume = volumes.get("", claim.fields().volumeName());
        if (volume == null) {
            pending(claim, tree);
        } else if (volume.claim() == null) {
            String refusal = ClaimSpec.of(tree).refusal(volume.fields());
            if (refusal.isEmpty()) {
                bind(claim, tree, volume);
                return;
            }
            recorder.record(Event.warning(claim.object().reference(), "VolumeMismatch",
                    "Cannot bind to requested volume \"" + claim.fields().volumeName() + "\": " + refusal));
            pending(claim, tree);
        } else if (ClaimSpec.of(tree).owns(volume.fields())) {
            bind(claim, tree, volume);
        } else {
            recorder.record(Event.warning(claim.object().reference(), "FailedBinding",
                    "volume \"" + claim.fields().volumeName() + "\" already bound to a different claim."));
            pending(claim, tree);
        }
    }

    private void keepBound(CachedClaim claim, ObjectNode tree) {
        CachedVolume volume = claim.fields().volumeName().isEmpty()
                ? null
                : volumes.get("", claim.fields().volumeName());
        if (claim.fields().volumeName().isEmpty()) {
            lose(claim, tree, "ClaimLost",
                    "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!");
        } else if (volume == null) {
            lose(claim, tree, "ClaimLost", "Bound claim has lost its PersistentVolume. Data on the volume is lost!");
        } else if (volume.claim() == null || volume.fields().claimUid().equals(claim.meta().uid())) {
            bind(claim, tree, volume);
        } else {
            lose(claim, tree, "ClaimMisbound",
                    "Two claims are bound to the same volume, this one is bound incorrectly");
        }
    }

    private void lose(CachedClaim claim, ObjectNode tree, String reason, String message) {
        if (!claim.fields().phase().equals("Lost")) {
            Binding.setPhase(tree, "Lost");
            writes.claimStatus(claim.meta().key(), tree);
            recorder.record(Event.warning(claim.object().reference(), reason, message));
        }
    }

    // ---- writing

    private void pending(CachedClaim claim, ObjectNode tree) {
        if (Binding.setPhase(tree, "Pending")) {
            writes.claimStatus(claim.meta().key(), tree);
        }
    }

    /**
     * Binds a claim and a volume, skipping steps that are already done. The volume is updated first, which decides
     * between competing claims.
     */
    private void bind(CachedClaim claim, ObjectNode tree, CachedVolume chosen) {
        ObjectKey key = claim.meta().key();
        ObjectNode volume = chosen.object().tree();
        if (Binding.claimVolume(volume, tree)) {
            volume = writes.volume(key, volume);
        }
        volume = writes.phase(key, volume, "Bound", "");
        ObjectNode bound = tree;
        if (Binding.bindClaim(bound, chosen.name())) {
            bound = writes.claim(key, bound);
        }
        if (Binding.setBound(bound, volume)) {
            writes.claimStatus(key, bound);
        }
    }
}
