/**
 * API types shared by all packages: group, version, kind, resource, field errors, and Status. Nothing in this module
 * does I/O.
 */
@NullMarked
package io.myriad.api;

import org.jspecify.annotations.NullMarked;
