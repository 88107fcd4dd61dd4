/** Taints of nodes and devices, and the tolerations of pods and device requests. */
@NullMarked
package io.myriad.model.taint;

import org.jspecify.annotations.NullMarked;
