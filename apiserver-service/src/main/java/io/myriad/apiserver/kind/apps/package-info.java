/**
 * The kinds of the API group {@code apps}: Deployments, ReplicaSets, DaemonSets, StatefulSets and ControllerRevisions.
 */
@NullMarked
package io.myriad.apiserver.kind.apps;

import org.jspecify.annotations.NullMarked;
