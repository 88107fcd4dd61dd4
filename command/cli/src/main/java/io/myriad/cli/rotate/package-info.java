/** The commands that replace keys: of the administrator, of the CAs, and for encryption at rest. */
@NullMarked
package io.myriad.cli.rotate;

import org.jspecify.annotations.NullMarked;
