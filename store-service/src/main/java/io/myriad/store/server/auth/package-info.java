/** Issues and verifies auth tokens, and hashes passwords. Users and roles are part of the replicated state. */
@NullMarked
package io.myriad.store.server.auth;

import org.jspecify.annotations.NullMarked;
