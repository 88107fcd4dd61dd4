/** The store's protocol: etcd's v3 API, and Myriad's additions to it. */
package io.myriad.store.api;
