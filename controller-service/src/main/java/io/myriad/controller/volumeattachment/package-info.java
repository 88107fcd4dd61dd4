/** The attach/detach controller: attaches CSI volumes to the nodes whose pods use them, and detaches them again. */
@NullMarked
package io.myriad.controller.volumeattachment;

import org.jspecify.annotations.NullMarked;
