/**
 * Runs a control plane component in several replicas with leader election.
 */
@NullMarked
package io.myriad.control.component;

import org.jspecify.annotations.NullMarked;
