package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.support.Durations;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The registration of this replica. It is renewed every second; whoever does not renew it is expelled by the others, which
 * then trigger its jobs. Thread-safe.
 */
public final class ReplicaRegistration {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRegistration.class);

    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration MAX_SILENCE = Duration.ofSeconds(3);

    private final JobStore store;
    private final TriggerLoop triggers;
    private final String id;
    private final String address;
    private final Availability availability;
    private final Runnable replaced;
    private final TimeSource time;
    private final ReplicaWatch watch = new ReplicaWatch();
    private final Sinks.Many<List<String>> addresses = Sinks.many().replay().latest();
    private final Disposable.Swap renewals = Disposables.swap();
    private volatile @Nullable Replica self;
    private volatile @Nullable ReplicaLease lease;
    private volatile Duration period = PERIOD;
    private volatile Level registrationLevel = Level.INFO;
    private volatile Mono<Void> preparation = Mono.empty();
    private List<String> latest = List.of();

    /** @param unavailable gets the reason */
    public record Availability(Runnable available, Consumer<String> unavailable) {}

    /**
     * @param id unique among the replicas
     * @param address host and port for applications; empty if it serves only its own process
     * @param availability is notified whether the database is available
     * @param replaced is called if another process registers with the same id
     */
    public ReplicaRegistration(
            JobStore store,
            TriggerLoop triggers,
            String id,
            String address,
            Availability availability,
            Runnable replaced,
            TimeSource time) {
        this.store = store;
        this.triggers = triggers;
        this.id = id;
        this.address = address;
        this.availability = availability;
        this.replaced = replaced;
        this.time = time;
    }

    /** Registers this replica and keeps it registered. Waits as long as the database is not available. */
    public void start() {
        start(PERIOD.multipliedBy(ReplicaWatch.MAX_MISSED));
    }

    /** The same, and starts the clock when the database is available, before the first claim. */
    public void start(DatabaseClock clock) {
        preparation = clock.start();
        start();
    }

    /** @param patience how long a replica may be silent; the same for all */
    public void start(Duration patience) {
        period = patience.dividedBy(ReplicaWatch.MAX_MISSED);
        renewals.update(Flux.interval(Duration.ZERO, period, time.scheduler())
                .onBackpressureDrop()
                .concatMap(tick -> renew().or(reportSilence()).onErrorResume(this::fail), 1)
                .subscribe());
    }

    /** Never ends. A server that has vanished, or a pooler that waits for one, lets a renewal fail only much later. */
    private Mono<Void> reportSilence() {
        return Mono.delay(MAX_SILENCE, time.scheduler())
                .doOnNext(late -> availability.unavailable().accept("no response for " + Durations.format(MAX_SILENCE)))
                .then(Mono.never());
    }

    /** Host and port of all replicas, now and after each change. */
    public Flux<List<String>> addresses() {
        return addresses.asFlux();
    }

    private Mono<Void> renew() {
        Replica current = self;
        long began = time.nanoTime();
        return current == null ? join(began) : store.renew().flatMap(registered -> update(current, registered, began));
    }

    public void logRegistrationAt(Level level) {
        registrationLevel = level;
    }

    private Mono<Void> join(long beganNanos) {
        return store.join(id, address)
                .flatMap(preparation::thenReturn)
                .doOnNext(joined -> {
                    self = joined;
                    // The renewals of the others are not in step with those of this replica.
                    ReplicaLease next = new ReplicaLease(
                            joined.run(), period.multipliedBy(ReplicaWatch.MAX_MISSED - 2), beganNanos, time);
                    lease = next;
                    triggers.joined(next);
                    LOG.atLevel(registrationLevel)
                            .log("Registered as {}", address.isEmpty() ? id : id + " with address " + address);
                    triggers.start();
                })
                .then(Mono.defer(this::renew));
    }

    private Mono<Void> update(Replica current, List<Replica> registered, long beganNanos) {
        Optional<Replica> own =
                registered.stream().filter(each -> each.id().equals(id)).findFirst();
        if (store.mayHaveLostWrites()) {
            watch.databaseRestarted();
            if (own.filter(current::isSameRun).isEmpty()) {
                LOG.warn("The database has failed over or restarted: the jobs of this replica are claimed again");
                return registerAgain();
            }
            LOG.info("The database has failed over or restarted: triggers whose results it has lost are repeated");
            triggers.recoverClaims();
        }
        availability.available().run();
        if (own.isEmpty()) {
            LOG.warn("The other replicas have taken over the jobs of this one, because it did not respond");
            return registerAgain();
        }
        if (!own.get().isSameRun(current)) {
            stop();
            replaced.run();
            return Mono.empty();
        }
        Objects.requireNonNull(lease).renewed(beganNanos);
        triggers.registered(current.run(), registered.stream().map(Replica::run).collect(Collectors.toSet()));
        publish(registered.stream().map(Replica::address).sorted().toList());
        return Flux.fromIterable(watch.update(current, registered))
                .concatMap(missing -> {
                    LOG.warn("Replica {} does not respond, its jobs are taken over", missing.id());
                    return store.expel(missing);
                })
                .then();
    }

    /** As a new run, which has claimed nothing yet. */
    private Mono<Void> registerAgain() {
        triggers.forgetTriggers();
        Objects.requireNonNull(lease).lose();
        self = null;
        return renew();
    }

    private void publish(List<String> next) {
        if (!next.equals(latest)) {
            latest = next;
            triggers.share(next.size(), next.indexOf(address));
            addresses.tryEmitNext(next);
        }
    }

    private Mono<Void> fail(Throwable error) {
        availability.unavailable().accept(String.valueOf(error.getMessage()));
        return Mono.empty();
    }

    /** Stops to renew the registration. */
    public void stop() {
        renewals.dispose();
        addresses.tryEmitComplete();
    }
}
