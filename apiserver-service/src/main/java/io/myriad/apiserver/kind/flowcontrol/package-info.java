/** The kinds of the API group {@code flowcontrol.apiserver.k8s.io}: FlowSchemas and PriorityLevelConfigurations. */
@NullMarked
package io.myriad.apiserver.kind.flowcontrol;

import org.jspecify.annotations.NullMarked;
