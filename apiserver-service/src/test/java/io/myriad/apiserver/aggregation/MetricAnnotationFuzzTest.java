package io.myriad.apiserver.aggregation;

import java.time.Instant;
import java.util.List;

import io.myriad.testing.FuzzTarget;

class MetricAnnotationFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        List<MetricAnnotation.Series> all;
        try {
            all = MetricAnnotation.parse(text(input));
        } catch (IllegalArgumentException invalid) {
            return;
        }
        all.forEach(series -> series.value().at(Instant.EPOCH.plusSeconds(7)).canonical());
    }

    @Override
    protected List<String> examples() {
        return List.of("30", "{queue=orders, env=\"prod\"} 30; {} 1Ki..2Mi/10m\n5", "{a} 1", "1..2", "9E..-9E/1s",
                "{" + "a=b,".repeat(10_000) + "} 1", "1;".repeat(30_000));
    }
}
