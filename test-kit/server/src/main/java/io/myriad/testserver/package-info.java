/**
 * The process that the test library starts: all services, and the operations that tests request through its standard
 * input. See {@code docs/design/test-library.md}.
 */
@NullMarked
package io.myriad.testserver;

import org.jspecify.annotations.NullMarked;
