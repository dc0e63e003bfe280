package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.controlplane.dashboard.log.LineParser;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.log.LogQuery;
import dev.inlay.dashboard.internal.log.OutputLine;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** The logs of pods, read from the cluster with the rights of a user. Thread-safe. */
final class PodLogs {

    /** Of more pods than this, those that started last are read. */
    private static final int MAX_PODS = 20;

    private static final int MAX_LINES = 500;
    private static final int MAX_BYTES = 1 << 20;

    /** Open pages ask every second. */
    private static final Duration CACHED = Duration.ofSeconds(2);

    /** Whoever waits for the reads may use up all threads of the common scheduler. */
    private static final Scheduler READS =
            Schedulers.newBoundedElastic(MAX_PODS, Integer.MAX_VALUE, "inlay-pod-logs", 60, true);

    private final KubernetesUser user;
    private final TimeSource time;
    private final Map<String, Tail> tails = new ConcurrentHashMap<>();

    private record Tail(List<OutputLine> lines, long at) {}

    PodLogs(KubernetesUser user, TimeSource time) {
        this.user = user;
        this.time = time;
    }

    /** As {@link dev.inlay.dashboard.internal.log.Logs#find}, in the logs of some pods. */
    List<OutputLine> find(List<AppPod> pods, LogQuery query, int limit) {
        List<AppPod> latest = pods.stream()
                .filter(pod -> isOf(pod.instance(), query.appId()))
                .sorted(Comparator.comparing((AppPod pod) -> pod.instance().started())
                        .reversed())
                .limit(MAX_PODS)
                .toList();
        tails.values().removeIf(this::isOld);
        LogQuery ofAnyApp = new LogQuery("", query.onlyWarnings(), query.text(), query.traceId());
        List<CompletableFuture<List<OutputLine>>> reads = latest.stream()
                .map(pod ->
                        Mono.fromSupplier(() -> tail(pod)).subscribeOn(READS).toFuture())
                .toList();
        List<OutputLine> found = reads.stream()
                .flatMap(read -> read.join().stream())
                .filter(ofAnyApp::matches)
                .sorted(Comparator.comparing(OutputLine::time).thenComparing(OutputLine::number))
                .toList();
        return found.subList(Math.max(0, found.size() - limit), found.size());
    }

    private static boolean isOf(Instance instance, String app) {
        return app.isEmpty()
                || app.equals(instance.appId())
                || app.equals(instance.appId() + '.' + instance.namespace());
    }

    private boolean isOld(Tail tail) {
        return time.since(tail.at()).compareTo(CACHED) > 0;
    }

    private List<OutputLine> tail(AppPod pod) {
        String key = pod.instance().namespace() + '/' + pod.instance().name();
        Tail known = tails.get(key);
        if (known != null && !isOld(known)) {
            return known.lines();
        }
        List<OutputLine> lines = read(pod);
        tails.put(key, new Tail(lines, time.nanoTime()));
        return lines;
    }

    private List<OutputLine> read(AppPod pod) {
        Instance instance = pod.instance();
        try {
            String log = user.client()
                    .pods()
                    .inNamespace(instance.namespace())
                    .withName(instance.name())
                    .inContainer(pod.container())
                    .usingTimestamps()
                    .limitBytes(MAX_BYTES)
                    .tailingLines(MAX_LINES)
                    .getLog();
            return parse(instance.appId(), log);
        } catch (KubernetesClientException e) {
            String reason = "The log of " + instance.name() + " cannot be read: " + KubernetesClients.reason(e);
            return List.of(new OutputLine(0, time.now(), instance.appId(), "WARN", reason, null, null));
        }
    }

    private List<OutputLine> parse(String appId, String log) {
        LineParser parser = new LineParser(appId);
        List<OutputLine> lines = new ArrayList<>();
        Instant last = time.now();
        for (String line : log.split("\\R")) {
            int end = line.indexOf(' ');
            if (end > 0) {
                last = time(line.substring(0, end), last);
                lines.add(parser.parse(lines.size(), line.substring(end + 1), last));
            }
        }
        return lines;
    }

    private static Instant time(String text, Instant otherwise) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            return otherwise;
        }
    }
}
