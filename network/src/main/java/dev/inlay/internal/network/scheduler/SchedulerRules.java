package dev.inlay.internal.network.scheduler;

import com.google.protobuf.ByteString;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.peer.RuleDirectory;
import dev.inlay.protocol.internal.rules.WatchRulesRequest;
import dev.inlay.time.TimeSource;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Advertises routing rules through the schedulers of the control plane, with a {@link RuleStream} to each replica. An instance without a
 * subscription opens no stream. Thread-safe and non-blocking.
 */
public final class SchedulerRules implements RuleDirectory, RuleStream.Listener {

    private static final Duration EXCHANGE_TIMEOUT = Duration.ofSeconds(2);

    /** How long the rules of an ended call apply: a restarted scheduler knows the other instances only when they have reconnected. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    private final AppIdentity app;
    private final TimeSource time;
    private final Disposable.Swap streams = Disposables.swap();
    private final Map<Object, List<ByteString>> ruleSetsByCall = new HashMap<>();
    private List<ManagedChannel> schedulers = List.of();

    /** Empty if there is nothing to advertise. */
    private Map<String, Set<String>> own = Map.of();

    /** Completes when all schedulers have answered for {@link #own}. */
    private Sinks.Empty<Void> answered = Sinks.empty();

    private volatile Map<String, Set<String>> others = Map.of();

    /** Until the schedulers have answered, another instance may have a route for any event. */
    private volatile @Nullable Map<String, Set<String>> assumed;

    public SchedulerRules(AppIdentity app, TimeSource time) {
        this.app = app;
        this.time = time;
    }

    /** @param channels one to each replica; the caller closes them */
    public synchronized void setSchedulers(List<ManagedChannel> channels) {
        if (!channels.equals(schedulers)) {
            schedulers = channels;
            reopenStreams();
        }
    }

    @Override
    public synchronized Mono<Void> advertise(Map<String, Set<String>> rules) {
        if (rules.equals(own)) {
            return Mono.empty();
        }
        own = rules;
        answered = Sinks.empty();
        // Without a match, this instance takes every event, so its start need not wait for the rules of the others.
        boolean hasMatch = rules.values().stream().flatMap(Set::stream).anyMatch(match -> !match.isEmpty());
        Mono<Void> exchanged = hasMatch ? beginExchange() : Mono.empty();
        reopenStreams();
        return exchanged;
    }

    private Mono<Void> beginExchange() {
        Map<String, Set<String>> everything =
                own.keySet().stream().collect(Collectors.toMap(key -> key, key -> Set.of("")));
        assumed = everything;
        Mono<Void> exchanged = answered.asMono()
                .timeout(EXCHANGE_TIMEOUT, Mono.empty(), time.scheduler())
                // A call can fail under the lock, and the subscribers take locks of their own.
                .publishOn(time.scheduler())
                .doOnSuccess(done -> endExchange(everything))
                .cache();
        exchanged.subscribe();
        return exchanged;
    }

    private synchronized void endExchange(Map<String, Set<String>> everything) {
        if (assumed == everything) {
            assumed = null;
        }
    }

    /** Opens the new streams before it ends the old ones, so that a scheduler never loses the rules in between. */
    private void reopenStreams() {
        Disposable.Composite opened = Disposables.composite();
        if (!own.isEmpty() && !schedulers.isEmpty()) {
            WatchRulesRequest request = WatchRulesRequest.newBuilder()
                    .setNamespace(app.namespaceOrDefault())
                    .setAppId(app.appId())
                    .setRuleSet(RuleSets.encode(own))
                    .build();
            List<RuleStream> next = schedulers.stream()
                    .map(scheduler -> new RuleStream(scheduler, request, this))
                    .toList();
            next.forEach(stream -> opened.add(stream.run(time).subscribe()));
            opened.add(Mono.when(next.stream().map(RuleStream::answered).toList())
                    .doOnTerminate(answered::tryEmitEmpty)
                    .subscribe());
        }
        streams.update(opened);
    }

    @Override
    public synchronized void received(Object call, List<ByteString> ruleSets) {
        ruleSetsByCall.put(call, ruleSets);
        updateOthers();
    }

    @Override
    public void ended(Object call) {
        Mono.delay(GRACE_PERIOD, time.scheduler()).subscribe(elapsed -> forget(call));
    }

    private synchronized void forget(Object call) {
        if (ruleSetsByCall.remove(call) != null) {
            updateOthers();
        }
    }

    private void updateOthers() {
        Map<String, Set<String>> union =
                RuleSets.union(ruleSetsByCall.values().stream().flatMap(List::stream));
        if (!union.equals(others)) {
            others = union;
        }
    }

    /** Dapr's scheduler never answers. */
    @Override
    public synchronized boolean knowsAllInstances() {
        return !ruleSetsByCall.isEmpty();
    }

    @Override
    public Map<String, Set<String>> ofOthers() {
        Map<String, Set<String>> everything = assumed;
        return everything == null ? others : everything;
    }
}
