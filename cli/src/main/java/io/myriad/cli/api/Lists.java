package io.myriad.cli.api;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.Selection;

/** Lists collections page by page. */
public final class Lists {
    private static final int PAGE_OBJECTS = 2_000;

    private Lists() {}

    /** Returns the part of each selected object that the function extracts. */
    public static <T> List<T> all(ApiClient client, ApiPath path, Selection selection,
            Function<ApiObject, T> extractor) {
        List<T> objects = new ArrayList<>();
        String continueToken = "";
        do {
            ListPage page = client.list(path, selection, PAGE_OBJECTS, continueToken);
            page.items().forEach(object -> objects.add(extractor.apply(object)));
            continueToken = page.continueToken();
        } while (!continueToken.isEmpty());
        return objects;
    }
}
