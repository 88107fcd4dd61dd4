/** Reports that claims are waiting for an external driver to expand their volumes. */
@NullMarked
package io.myriad.controller.volumeexpansion;

import org.jspecify.annotations.NullMarked;
