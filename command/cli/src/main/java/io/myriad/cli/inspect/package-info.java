/**
 * The commands that show the state of a cluster: {@code get}, {@code status}, {@code logs}, {@code top} and {@code
 * explain}.
 */
@NullMarked
package io.myriad.cli.inspect;

import org.jspecify.annotations.NullMarked;
