/** Serves watches: encodes events and writes them on the event loops of their connections. */
@NullMarked
package io.myriad.apiserver.http.watch;

import org.jspecify.annotations.NullMarked;
