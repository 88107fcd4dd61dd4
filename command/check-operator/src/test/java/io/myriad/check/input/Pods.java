package io.myriad.check.input;

import io.myriad.check.Yaml;

/** Pods for tests. */
public final class Pods {
    private Pods() {}

    /** Returns a pod with these fields in its spec, in a namespace with a ConfigMap, a Secret and a Certificate. */
    public static OperatorPod of(String spec) {
        return Installation.of(Yaml.manifests(
                """
                        {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: manager},
                         subjects: [{kind: ServiceAccount, name: default}]}
                        ---
                        {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {MODE: fast, LEVEL: "1"}}
                        ---
                        {apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: other}, data: {MODE: slow}}
                        ---
                        {apiVersion: v1, kind: Secret, metadata: {name: login}, data: {user: bWU=, word: b2xk}, stringData: {word: new}}
                        ---
                        {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: serving}, spec: {secretName: issued}}
                        ---
                        {apiVersion: apps/v1, kind: Deployment, metadata: {name: manager},
                         spec: {template: {metadata: {labels: {app: shop}}, spec: {%s}}}}
                        """
                        .formatted(spec)),
                "ops", "").pod();
    }
}
