/**
 * Limits for the programs that users supply (shell scripts, templates, jq expressions), and the executor that runs
 * those of containers.
 */
@NullMarked
package io.myriad.interpreter.limit;

import org.jspecify.annotations.NullMarked;
