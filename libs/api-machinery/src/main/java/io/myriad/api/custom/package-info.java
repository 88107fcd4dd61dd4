/**
 * Compiled schemas of CustomResourceDefinitions: pruning, defaulting and validation of custom resources. CEL rules
 * and the lifecycle of definitions are in the API server.
 */
@NullMarked
package io.myriad.api.custom;

import org.jspecify.annotations.NullMarked;
