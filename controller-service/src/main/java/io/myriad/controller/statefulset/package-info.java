/** The StatefulSet controller: maintains ordered pods with stable names and their own storage. */
@NullMarked
package io.myriad.controller.statefulset;

import org.jspecify.annotations.NullMarked;
