package io.myriad.apiserver.cache;

import java.util.List;

import io.myriad.apiserver.storage.CachedObject;

/**
 * The objects that match a filter.
 *
 * @param scanned the number of objects that were examined to find them
 */
record Selected(List<CachedObject> objects, int scanned) {}
