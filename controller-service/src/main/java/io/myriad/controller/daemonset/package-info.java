/** The DaemonSet controller: runs a pod of each DaemonSet on every eligible node. */
@NullMarked
package io.myriad.controller.daemonset;

import org.jspecify.annotations.NullMarked;
