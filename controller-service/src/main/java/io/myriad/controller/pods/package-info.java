/** Code shared by workload controllers: finding, adopting, creating and deleting the pods of a workload. */
@NullMarked
package io.myriad.controller.pods;

import org.jspecify.annotations.NullMarked;
