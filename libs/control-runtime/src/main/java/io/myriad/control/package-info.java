/**
 * The client library of the control plane, comparable to client-go: API client, informers, work queues, events and
 * leader election. Plain Java without Spring.
 */
@NullMarked
package io.myriad.control;

import org.jspecify.annotations.NullMarked;
