/** The Job controller: runs pods to completion and counts each exactly once. */
@NullMarked
package io.myriad.controller.job;

import org.jspecify.annotations.NullMarked;
