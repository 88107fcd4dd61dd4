/** The template history of StatefulSets and DaemonSets, stored as ControllerRevisions. */
@NullMarked
package io.myriad.controller.history;

import org.jspecify.annotations.NullMarked;
