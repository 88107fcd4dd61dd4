package io.myriad.store.server.member;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites a Prometheus page where the Java client library differs from etcd. The library removes {@code _total} from
 * the names of gauges and appends it to those of counters, and it writes {@code 1.0} where tools for etcd expect
 * {@code 1}.
 */
final class EtcdTextFormat {
    private static final String TOTAL = "_total";
    private static final List<String> GAUGES_WITH_TOTAL = List.of("etcd_server_proposals_committed",
            "etcd_server_proposals_applied", "etcd_debugging_mvcc_keys", "etcd_debugging_mvcc_watch_stream",
            "etcd_debugging_mvcc_watcher", "etcd_debugging_mvcc_slow_watcher", "etcd_debugging_lease",
            "etcd_network_snapshot_send_inflights", "etcd_network_snapshot_receive_inflights");
    private static final List<String> COUNTERS_WITHOUT_TOTAL = List.of("etcd_server_learner_promote_successes",
            "etcd_server_learner_promote_failures", "etcd_network_snapshot_send_success",
            "etcd_network_snapshot_send_failures", "etcd_network_snapshot_receive_success",
            "etcd_network_snapshot_receive_failures");
    private static final Map<String, String> ETCD_NAMES = etcdNames();

    private static final Pattern NAME = Pattern.compile("^(# HELP |# TYPE |)(etcd_\\w+)", Pattern.MULTILINE);
    private static final Pattern VALUE = Pattern.compile("^([^#].* )(-?\\d+\\.\\d+(?:E-?\\d+)?)$", Pattern.MULTILINE);

    private EtcdTextFormat() {}

    static String of(String page) {
        String renamed = NAME.matcher(page)
                .replaceAll(found -> found.group(1) + ETCD_NAMES.getOrDefault(found.group(2), found.group(2)));
        return VALUE.matcher(renamed).replaceAll(found -> Matcher.quoteReplacement(found.group(1))
                + new BigDecimal(found.group(2)).stripTrailingZeros().toPlainString());
    }

    private static Map<String, String> etcdNames() {
        Map<String, String> names = new HashMap<>();
        GAUGES_WITH_TOTAL.forEach(name -> names.put(name, name + TOTAL));
        COUNTERS_WITHOUT_TOTAL.forEach(name -> names.put(name + TOTAL, name));
        return Map.copyOf(names);
    }
}
