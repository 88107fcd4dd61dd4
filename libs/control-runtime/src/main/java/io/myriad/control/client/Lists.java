package io.myriad.control.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;

/** Lists collections page by page, as client-go's pager does. */
public final class Lists {
    private static final int PAGE_OBJECTS = 500;

    private Lists() {}

    /**
     * Returns the part of each selected object that the function extracts. If a continue token expires, the pages read
     * so far are discarded and the collection is listed in one request, so the result is always consistent.
     */
    public static <T> List<T> all(ApiClient client, ApiPath path, Selection selection,
            Function<ApiObject, T> extractor) {
        try {
            return all(client, path, selection, extractor, PAGE_OBJECTS);
        } catch (StatusException e) {
            if (e.status().code() != StatusReason.EXPIRED.code()) {
                throw e;
            }
            return all(client, path, selection, extractor, 0);
        }
    }

    private static <T> List<T> all(ApiClient client, ApiPath path, Selection selection,
            Function<ApiObject, T> extractor, int limit) {
        List<T> objects = new ArrayList<>();
        String continueToken = "";
        do {
            ListPage page = client.list(path, selection, limit, continueToken);
            page.items().forEach(object -> objects.add(extractor.apply(object)));
            continueToken = page.continueToken();
        } while (!continueToken.isEmpty());
        return objects;
    }
}
