package io.myriad.store.properties;

import java.net.URI;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** The addresses that the member listens on and advertises to clients. */
@ConfigurationProperties("myriad.store")
public record ListenProperties(
        List<URI> listenPeerUrls,
        List<URI> listenClientUrls,
        List<URI> listenClientHttpUrls,
        List<URI> advertiseClientUrls,
        List<URI> listenMetricsUrls) {}
