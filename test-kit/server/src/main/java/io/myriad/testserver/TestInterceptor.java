package io.myriad.testserver;

import io.netty.channel.Channel;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.RequestInterceptor;
import io.myriad.apiserver.storage.WatchCursor;
import io.myriad.throwaway.OpenWatches;
import io.myriad.throwaway.Outages;

/** Records and disturbs the requests of tests. Controllers, scheduler and nodes call in process, and are exempt. */
final class TestInterceptor implements RequestInterceptor {
    final RequestLog requests = new RequestLog();
    final Conflicts conflicts = new Conflicts();
    final OpenWatches watches = new OpenWatches();
    final Outages outages = new Outages();
    final PodFailures pods = new PodFailures();

    @Override
    public boolean accepts(Channel connection) {
        return outages.accepts(connection);
    }

    @Override
    public void authenticated(HttpCall call, RequestInfo info, User user) {
        if (!call.isInProcess()) {
            call.onStatus(code -> requests.add(new RequestLog.Entry(info, user.name(), call.target(), code)));
        }
    }

    @Override
    public void authorized(HttpCall call, RequestInfo info) {
        if (call.isInProcess()) {
            pods.beforeWrite(info);
        } else if (!call.query().has("dryRun")) {
            conflicts.check(info);
        }
    }

    @Override
    public WatchCursor watching(HttpCall call, RequestInfo info, WatchCursor cursor, Runnable onReady) {
        return call.isInProcess() ? cursor : watches.add(info, cursor, onReady);
    }
}
