/**
 * etcd's v3 API on top of the state machine and the Raft log. From the bottom up:
 *
 * <ul>
 * <li>{@code options}: settings of a member
 * <li>{@code auth}, {@code consensus}, {@code lease}, {@code maintenance}, {@code cluster}: the components of a member
 * <li>{@code member}: assembles and runs them
 * <li>{@code rpc}: what all gRPC services share
 * <li>{@code kv}, {@code watch}, {@code concurrency}, {@code admin}: the gRPC services
 * <li>{@code gateway}, {@code endpoint}: the client ports
 * </ul>
 */
@NullMarked
package io.myriad.store.server;

import org.jspecify.annotations.NullMarked;
