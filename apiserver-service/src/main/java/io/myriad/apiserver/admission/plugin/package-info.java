/**
 * The built-in admission plugins. {@link io.myriad.apiserver.admission.plugin.AdmissionPlugins} lists them in the order
 * in which they run.
 */
@NullMarked
package io.myriad.apiserver.admission.plugin;

import org.jspecify.annotations.NullMarked;
