package io.myriad.hollow.properties;

import org.springframework.boot.context.properties.ConfigurationProperties;

import io.myriad.starter.flags.ApiClientProperties;

/** The connection to the API servers, and the secure port. */
@ConfigurationProperties("myriad.hollow-nodes")
public final class ConnectionProperties extends ApiClientProperties {}
