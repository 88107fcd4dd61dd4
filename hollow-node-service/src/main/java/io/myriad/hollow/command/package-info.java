/**
 * What the commands of a pod's containers do. They run in the shell with the variables and volumes of their spec: in
 * virtual time to predict exits, probes and logs, and in real time for the sessions of clients.
 */
@NullMarked
package io.myriad.hollow.command;

import org.jspecify.annotations.NullMarked;
