package io.myriad.api.schema;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.api.GroupVersionKind;

import static org.assertj.core.api.Assertions.assertThat;

class DescriptionsTest {
    private static final Schema SCHEMA = Schema.builtin();
    private static final Set<String> TYPE_META = Set.of("apiVersion", "kind");
    private final Descriptions descriptions = Descriptions.read();

    @Test
    void everyEntryNamesATypeOrFieldThatExists() {
        assertThat(descriptions.names()).hasSizeGreaterThan(600);
        assertThat(descriptions.names()).filteredOn(name -> !name.startsWith(Descriptions.PARAMETERS))
                .allSatisfy(name -> {
                    String type = name.substring(0, name.contains("/") ? name.indexOf('/') : name.length());
                    String field = name.substring(type.length());
                    List<ObjectType> described = SCHEMA.types().stream().filter(one -> type.startsWith("*")
                            ? one.name().endsWith(type.substring(1))
                            : one.name().equals(type)).toList();
                    assertThat(described).isNotEmpty();
                    if (!field.isEmpty()) {
                        assertThat(described).anyMatch(one -> one.field(field.substring(1)) != null
                                || one.typeMeta() && TYPE_META.contains(field.substring(1)));
                    }
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1 Pod", "v1 Service", "v1 ConfigMap", "v1 Secret", "v1 Namespace", "v1 Node",
            "v1 PersistentVolumeClaim", "v1 PersistentVolume", "v1 ServiceAccount", "v1 Endpoints", "v1 Event",
            "apps/v1 Deployment", "apps/v1 StatefulSet", "apps/v1 DaemonSet", "apps/v1 ReplicaSet", "batch/v1 Job",
            "batch/v1 CronJob", "networking.k8s.io/v1 Ingress", "networking.k8s.io/v1 NetworkPolicy",
            "storage.k8s.io/v1 StorageClass", "rbac.authorization.k8s.io/v1 Role",
            "rbac.authorization.k8s.io/v1 RoleBinding", "rbac.authorization.k8s.io/v1 ClusterRole",
            "rbac.authorization.k8s.io/v1 ClusterRoleBinding", "autoscaling/v2 HorizontalPodAutoscaler",
            "policy/v1 PodDisruptionBudget", "discovery.k8s.io/v1 EndpointSlice", "events.k8s.io/v1 Event",
            "coordination.k8s.io/v1 Lease", "apiextensions.k8s.io/v1 CustomResourceDefinition"})
    void kindsThatPeopleUseMostAreDescribedWhole(String kind) {
        ObjectType type = kind(kind);
        assertThat(descriptions.type(type.name())).isNotEmpty();
        assertThat(undescribed(type)).isEmpty();
        for (String part : List.of("spec", "status")) {
            Field field = type.field(part);
            if (field != null && field.shape() instanceof Shape.Structure structure) {
                assertThat(undescribed(structure.type())).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"api.core.v1.Container", "api.core.v1.Probe", "api.core.v1.Volume",
            "api.core.v1.SecurityContext", "apimachinery.pkg.apis.meta.v1.ObjectMeta", "api.core.v1.PodCondition",
            "apimachinery.pkg.apis.meta.v1.LabelSelector", "apimachinery.pkg.apis.meta.v1.Condition"})
    void commonTypesAreDescribedWhole(String name) {
        assertThat(undescribed(SCHEMA.type("io.k8s." + name))).isEmpty();
    }

    @Test
    void everyKindSaysWhatSpecAndStatusAre() {
        assertThat(SCHEMA.kinds().stream().map(SCHEMA::kind).filter(Objects::nonNull)
                .flatMap(type -> Stream.of("spec", "status").filter(field -> type.field(field) != null)
                        .filter(field -> descriptions.field(type, field).isEmpty()).map(field -> type + "/" + field)))
                .isEmpty();
    }

    private List<String> undescribed(ObjectType type) {
        return type.fields().stream().map(Field::name).filter(field -> descriptions.field(type, field).isEmpty())
                .map(field -> type.name() + "/" + field).toList();
    }

    private static ObjectType kind(String name) {
        int space = name.indexOf(' ');
        ObjectType type = SCHEMA.kind(GroupVersionKind.of(name.substring(0, space), name.substring(space + 1)));
        assertThat(type).as(name).isNotNull();
        return type;
    }
}
