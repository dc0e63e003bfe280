package dev.inlay.internal.component.reload;

import dev.inlay.component.Fault;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.component.InvalidComponent;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.component.UsableManifests;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Applies changed manifests to a running runtime. Compares all manifests with those in use whenever something may have
 * changed, and periodically. Components are applied by the registry, other kinds by the {@link ReloadTarget}. A changed
 * Configuration needs a restart, which is requested from the {@link ReloadListener}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Only one comparison runs at a time. Changes during it cause another one.
 *   <li>{@link #inUse} is always valid. An invalid resource does not affect others: its previous version stays in use.
 *       If that is impossible, nothing changes.
 *   <li>Changes and faults are logged once.
 * </ul>
 */
public final class HotReload {

    /** Dapr's period for full comparisons. */
    public static final Duration DEFAULT_PERIOD = Duration.ofSeconds(60);

    private static final Logger LOG = LoggerFactory.getLogger(HotReload.class);

    private final ManifestSource source;
    private final ReloadTarget target;
    private final ComponentRegistry registry;
    private final ReloadListener listener;
    private final Duration period;
    private final TimeSource time;
    private final Disposable.Swap work = Disposables.swap();
    private Manifests seen;
    private Manifests inUse;
    private @Nullable String loggedFaults;

    /**
     * @param initial the manifests that the runtime was created from
     * @param registry the runtime's components
     * @param period the time between two full comparisons
     */
    public HotReload(
            ManifestSource source,
            ReloadTarget target,
            UsableManifests<?> initial,
            ComponentRegistry registry,
            ReloadListener listener,
            Duration period,
            TimeSource time) {
        this.source = source;
        this.target = target;
        this.seen = initial.all();
        this.inUse = initial.usable();
        source.setLastUsed(inUse);
        this.registry = registry;
        this.listener = listener;
        this.period = period;
        this.time = time;
    }

    /**
     * Starts to watch, and compares at once, because manifests may have changed since they were read. Must be called
     * once.
     */
    public void start() {
        LOG.info(source.describe());
        Flux<Mono<Manifests>> regular =
                Flux.interval(Duration.ZERO, period, time.scheduler()).map(tick -> source.read());
        work.update(Flux.merge(source.changes(), regular)
                .onBackpressureLatest()
                .concatMap(this::compare, 0)
                .subscribe());
    }

    /** Stops watching. A comparison in progress continues. */
    public void stop() {
        work.dispose();
    }

    /** Never fails. */
    private Mono<Void> compare(Mono<Manifests> reading) {
        return reading.publishOn(Schedulers.boundedElastic())
                .flatMap(present -> {
                    List<ResourceChange> changes = ResourceChange.between(seen.all(), present.all());
                    return changes.isEmpty() ? unchanged() : apply(present, changes);
                })
                .onErrorResume(this::logRejected);
    }

    private Mono<Void> unchanged() {
        loggedFaults = null;
        return Mono.empty();
    }

    /** @param seenChanges the differences from the last comparison, including invalid resources */
    private Mono<Void> apply(Manifests present, List<ResourceChange> seenChanges) {
        UsableManifests<ReloadTarget.Candidate> next =
                UsableManifests.of(present, target::check, this::previousVersion);
        List<ResourceChange> changes =
                ResourceChange.between(inUse.all(), next.usable().all());
        boolean changesComponents = changes.stream().anyMatch(change -> change.kind() == ResourceKind.COMPONENT);
        return (changesComponents ? registry.reload(next.checked().components(), this::failed) : Mono.<Void>empty())
                .then(Mono.fromRunnable(() -> {
                    apply(next.checked(), changes);
                    seen = present;
                    inUse = next.usable();
                    source.setLastUsed(inUse);
                    loggedFaults = null;
                    logInvalid(next.invalid(), seenChanges);
                    restart(changes);
                }));
    }

    /** The version in use; none for a new resource, and for a component with {@code ignoreErrors}. */
    private List<Resource> previousVersion(Resource invalid) {
        return invalid.ignoresErrors() ? List.of() : inUse.versionsOf(invalid);
    }

    private void apply(ReloadTarget.Candidate candidate, List<ResourceChange> changes) {
        List<ResourceChange> applied = changes.stream()
                .filter(change -> target.reloadable().contains(change.kind()))
                .toList();
        boolean changesComponents = changes.stream().anyMatch(change -> change.kind() == ResourceKind.COMPONENT);
        if (changesComponents || !applied.isEmpty()) {
            candidate.apply();
            applied.forEach(change -> LOG.info(
                    "{} '{}' was {}; the change is in effect",
                    change.kind(),
                    change.name(),
                    change.type().name().toLowerCase(Locale.ROOT)));
        }
    }

    private void restart(List<ResourceChange> changes) {
        List<ResourceChange> restarts = changes.stream()
                .filter(change -> change.kind() == ResourceKind.CONFIGURATION)
                .toList();
        if (!restarts.isEmpty()) {
            restarts.forEach(change -> LOG.info(
                    "{} '{}' was {}: triggering SIGHUP reload to apply it",
                    change.kind(),
                    change.name(),
                    change.type().name().toLowerCase(Locale.ROOT)));
            listener.restartNeeded(restarts);
        }
    }

    /** Logs the faults of changed resources only; the others have been logged before. */
    private void logInvalid(Map<Resource, List<Fault>> invalid, List<ResourceChange> changes) {
        List<InvalidComponent> components = InvalidComponent.among(invalid);
        registry.setInvalid(components);
        components.stream()
                .filter(component -> isAmong(changes, ResourceKind.COMPONENT, component.name()))
                .forEach(component -> {
                    if (component.isIgnored()) {
                        component.log();
                    } else {
                        failed(component.failure());
                    }
                });
        invalid.forEach((resource, faults) -> {
            if (resource.kind() != ResourceKind.COMPONENT && isAmong(changes, resource.kind(), resource.name())) {
                LOG.error(
                        "{} '{}' has changed but is invalid, so its previous version stays in use: {}",
                        resource.kind(),
                        resource.name(),
                        faults.stream().map(Fault::toString).collect(Collectors.joining("; ")));
            }
        });
    }

    private static boolean isAmong(List<ResourceChange> changes, ResourceKind kind, String name) {
        return changes.stream()
                .anyMatch(change -> change.kind() == kind && change.name().equals(name));
    }

    private void failed(Throwable failure) {
        LOG.error("the new version of a component cannot be used: {}", ErrorMessages.of(failure));
        listener.componentFailed(failure);
    }

    private Mono<Void> logRejected(Throwable error) {
        String reason = ErrorMessages.of(error);
        if (!reason.equals(loggedFaults)) {
            LOG.error("changed manifests are invalid, the previous ones stay in use: {}", reason);
        }
        loggedFaults = reason;
        return Mono.empty();
    }
}
