package io.myriad.apiserver.http.endpoint;

import java.nio.charset.StandardCharsets;
import java.util.List;

import io.myriad.api.zpages.DebugPages;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.encoding.BufferedBody;

/** Serves {@link DebugPages}. */
final class DebugPaths implements NonResourcePaths.PathHandler {
    private final DebugPages pages;

    DebugPaths(DebugPages pages) {
        this.pages = pages;
    }

    @Override
    public List<String> paths() {
        return pages.enabledPaths();
    }

    @Override
    public boolean serve(HttpCall call) {
        if (!pages.enabledPaths().contains(call.path())) {
            return false;
        }
        DebugPages.Page page = pages.find(call.path(), call.header("Accept"));
        if (!page.warning().isEmpty()) {
            call.responseHeaders().add("Warning", page.warning());
        }
        call.responseHeaders().set("Content-Type", page.type());
        BufferedBody.send(call, 200, page.text().getBytes(StandardCharsets.UTF_8));
        return true;
    }
}
