/**
 * A running member: assembles log, state machine and background tasks, creates or restores its data directory, and
 * registers its metrics.
 */
@NullMarked
package io.myriad.store.server.member;

import org.jspecify.annotations.NullMarked;
