/** Clients for the external servers that API objects refer to: webhooks and extension API servers. */
@NullMarked
package io.myriad.apiserver.client;

import org.jspecify.annotations.NullMarked;
