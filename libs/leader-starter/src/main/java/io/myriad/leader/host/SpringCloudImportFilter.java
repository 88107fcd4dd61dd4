package io.myriad.leader.host;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.util.ClassUtils;

/**
 * Disables the auto-configurations of the two Spring Cloud Kubernetes jars that this starter brings. The leader's would
 * run a second election. Those of the commons jar require spring-cloud-context, so they are kept only if another starter
 * has added it.
 */
final class SpringCloudImportFilter implements AutoConfigurationImportFilter {
    private static final String LEADER = "org.springframework.cloud.kubernetes.fabric8.leader.";
    private static final String COMMONS = "org.springframework.cloud.kubernetes.commons.";

    @Override
    public boolean[] match(@Nullable String[] classNames, AutoConfigurationMetadata metadata) {
        boolean springCloud = ClassUtils.isPresent("org.springframework.cloud.context.refresh.ContextRefresher",
                getClass().getClassLoader());
        boolean[] matches = new boolean[classNames.length];
        for (int i = 0; i < classNames.length; i++) {
            String name = classNames[i];
            matches[i] = name == null || (!name.startsWith(LEADER) && (springCloud || !name.startsWith(COMMONS)));
        }
        return matches;
    }
}
