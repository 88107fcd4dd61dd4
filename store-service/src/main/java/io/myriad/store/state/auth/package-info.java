/** The replicated users, roles and permissions of etcd's authentication. */
@NullMarked
package io.myriad.store.state.auth;

import org.jspecify.annotations.NullMarked;
