/** Adds clusters to the user's kubeconfig and removes them, without changing anything else in it. */
@NullMarked
package io.myriad.cli.kubeconfig;

import org.jspecify.annotations.NullMarked;
