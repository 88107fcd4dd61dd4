package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** The admission plugins and their settings. */
@ConfigurationProperties("myriad.apiserver")
public record AdmissionProperties(
        @Nullable Path admissionControlConfigFile,
        long defaultNotReadyTolerationSeconds,
        long defaultUnreachableTolerationSeconds,
        List<String> disableAdmissionPlugins,
        List<String> enableAdmissionPlugins,
        boolean allowPrivileged) {}
