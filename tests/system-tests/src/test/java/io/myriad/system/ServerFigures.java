package io.myriad.system;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.jspecify.annotations.Nullable;

import io.myriad.bench.TimeChart;

/** Reads every few seconds how many watches and requests each API server serves. Thread-safe. */
final class ServerFigures implements AutoCloseable {
    private static final int INTERVAL_SECONDS = 3;
    private static final Pattern WATCHES = Pattern.compile("(?m)^apiserver_longrunning_requests\\{.*} (\\S+)");
    private static final Pattern REQUESTS = Pattern.compile("(?m)^apiserver_request_total\\{.*} (\\S+)");
    private static final Pattern PODS_SENT = Pattern
            .compile("(?m)^apiserver_init_events_total\\{.*resource=\"pods\".*} (\\S+)");

    /** What a server says; requests and pods since it started. */
    private record Counted(double watches, double requests, double podsSent) {
        static final Counted NOTHING = new Counted(0, 0, 0);
    }

    /** What is known of a server: its last answer, and a figure for each time. */
    private static final class Line {
        final KubernetesClient server;
        final List<Double> watches = new ArrayList<>();
        final List<Double> requests = new ArrayList<>();
        Counted last;

        Line(KubernetesClient server) {
            this.server = server;
            this.last = count(server);
        }
    }

    private final long startNanos = System.nanoTime();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<Double> seconds = new ArrayList<>();
    private final List<Line> lines;
    private double lastSecond;
    private double podsSent;

    /** @param servers a client for each API server, closed with this */
    ServerFigures(List<KubernetesClient> servers) {
        this.lines = servers.stream().map(Line::new).toList();
        this.lastSecond = seconds();
        timer.scheduleAtFixedRate(this::read, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void read() {
        List<Counted> answers = new ArrayList<>();
        for (Line line : lines) {
            answers.add(count(line.server));
        }
        add(answers);
    }

    /** A server that does not answer serves nothing. */
    private static Counted count(KubernetesClient server) {
        String text;
        try {
            text = server.raw("/metrics");
        } catch (KubernetesClientException away) {
            return Counted.NOTHING;
        }
        return new Counted(sum(WATCHES, text), sum(REQUESTS, text), sum(PODS_SENT, text));
    }

    /** Adds up the values that a pattern finds in a page of metrics. */
    static double sum(Pattern pattern, @Nullable String text) {
        double sum = 0;
        for (Matcher line = pattern.matcher(text == null ? "" : text); line.find();) {
            sum += Double.parseDouble(line.group(1));
        }
        return sum;
    }

    private synchronized void add(List<Counted> answers) {
        double now = seconds();
        for (int i = 0; i < answers.size(); i++) {
            Line line = lines.get(i);
            Counted answer = answers.get(i);
            line.watches.add(answer.watches);
            if (answer.requests == 0) {
                line.requests.add(0.0);
                continue;
            }
            Counted before = answer.requests < line.last.requests ? Counted.NOTHING : line.last; // it has restarted
            line.requests.add((answer.requests - before.requests) / (now - lastSecond));
            podsSent += answer.podsSent - before.podsSent;
            line.last = answer;
        }
        seconds.add(now);
        lastSecond = now;
    }

    /** Since the beginning. */
    double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    /** How many pods were sent to watches that began without a state. */
    synchronized double podsSent() {
        return podsSent;
    }

    /** The watches of each server now. */
    synchronized List<Double> watches() {
        return lines.stream().map(line -> line.watches.getLast()).toList();
    }

    /** The requests per second of each server, on average of the last so many seconds. */
    synchronized List<Double> requests(int lastSeconds) {
        int first = Math.max(0, seconds.size() - lastSeconds / INTERVAL_SECONDS);
        return lines.stream().map(line -> line.requests.subList(first, seconds.size()).stream()
                .mapToDouble(Double::doubleValue).average().orElse(0)).toList();
    }

    synchronized String chart(List<String> names, List<TimeChart.Mark> marks) {
        return new TimeChart(names, marks, List.of(
                new TimeChart.Panel("watches", lines.stream().map(line -> overTime(line.watches)).toList()),
                new TimeChart.Panel("requests per second",
                        lines.stream().map(line -> overTime(line.requests)).toList())))
                .svg();
    }

    private TimeChart.Line overTime(List<Double> values) {
        return new TimeChart.Line(IntStream.range(0, seconds.size())
                .mapToObj(i -> new TimeChart.Point(seconds.get(i), values.get(i))).toList(), "");
    }

    @Override
    public void close() {
        timer.shutdownNow();
        lines.forEach(line -> line.server.close());
    }
}
