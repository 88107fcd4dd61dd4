package io.myriad.hollow;

import java.nio.file.Path;

/**
 * The settings of Kubemark mode.
 *
 * @param signingCertificate the certificate of the CA that signs the nodes' client certificates
 * @param signingKey its private key
 */
public record KubemarkOptions(Path signingCertificate, Path signingKey) {}
