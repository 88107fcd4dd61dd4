/**
 * Finds what a change of files affects: charts, kustomizations, directories, and what Flux and Argo CD install from them.
 * It also accounts for each changed file.
 */
@NullMarked
package io.myriad.whatif.repository;

import org.jspecify.annotations.NullMarked;
