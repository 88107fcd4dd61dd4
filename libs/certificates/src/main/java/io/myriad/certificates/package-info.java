/** Certificate authorities, certificates, keys and PEM files. */
@NullMarked
package io.myriad.certificates;

import org.jspecify.annotations.NullMarked;
