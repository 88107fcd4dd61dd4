package io.myriad.store;

import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

import io.myriad.store.server.options.ClientLimits;
import io.myriad.store.server.options.MemberOptions;
import io.myriad.store.value.ValueStoreOptions;

/**
 * The validated settings of a member.
 *
 * @param logDirectory the directory of the Raft log; null for the data directory
 * @param valueStore the external store of values; null for the page file
 * @param bcryptCost the binary logarithm of the rounds of a password hash
 */
record StoreOptions(String name, Path dataDirectory, @Nullable Path logDirectory, ClusterOptions cluster,
        ListenOptions listen, TlsOptions tls, ClientLimits clients, MemberOptions member,
        @Nullable ValueStoreOptions valueStore, int bcryptCost) {}
