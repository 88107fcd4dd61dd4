/**
 * Kubernetes clusters for tests. Start with {@link io.myriad.test.MyriadTest} in JUnit and Spring tests, and with
 * {@link io.myriad.test.MyriadCluster} elsewhere.
 */
@NullMarked
package io.myriad.test;

import org.jspecify.annotations.NullMarked;
