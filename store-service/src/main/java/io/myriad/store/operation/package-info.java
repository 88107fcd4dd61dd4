/**
 * The operations that clients request and members replicate, and the replies to them: their encoding, the rules that
 * need no state, and etcd's errors.
 */
@NullMarked
package io.myriad.store.operation;

import org.jspecify.annotations.NullMarked;
