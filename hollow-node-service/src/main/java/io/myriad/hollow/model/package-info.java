/**
 * What simulated kubelets know of Pods and Nodes, and of their own configuration: immutable values, and the readers
 * that extract them from API objects, annotations and behavior rules.
 */
@NullMarked
package io.myriad.hollow.model;

import org.jspecify.annotations.NullMarked;
