package dev.inlay.internal.component.reload;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.ResourceLoader;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Reads manifests from folders. Explicit Configurations are read only when a runtime starts. */
public final class FolderSource implements ManifestSource {

    /** Editors and Kubernetes change files in several steps. The files are read after this time without a change. */
    static final Duration QUIET_PERIOD = Duration.ofMillis(200);

    private final AppIdentity app;
    private final List<Path> resourcesPaths;
    private final List<Path> configPaths;
    private final ResourceLoader loader;
    private final TimeSource time;
    private volatile @Nullable Manifests last;
    private volatile @Nullable FolderWatcher watcher;

    /**
     * @param resourcesPaths folders (or files) with manifests
     * @param configPaths files with Configurations
     */
    public FolderSource(AppIdentity app, List<Path> resourcesPaths, List<Path> configPaths, TimeSource time) {
        this.app = app;
        this.resourcesPaths = resourcesPaths;
        this.configPaths = configPaths;
        this.loader = new ResourceLoader(app);
        this.time = time;
    }

    @Override
    public Mono<Manifests> load() {
        return Mono.fromCallable(this::readAll).subscribeOn(Schedulers.boundedElastic());
    }

    /**
     * Like {@link #load}, but blocking.
     *
     * @throws dev.inlay.component.InvalidManifestException with all faults
     */
    public Manifests readAll() {
        Manifests all = Manifests.read(app, resourcesPaths, configPaths);
        last = all;
        return all;
    }

    /** A change counts when two readings agree on it, because any reading may meet a file that is half written. */
    @Override
    public Mono<Manifests> read() {
        return Mono.defer(() -> readUntilUnchanged(last)).doOnNext(stable -> last = stable);
    }

    private Mono<Manifests> readUntilUnchanged(@Nullable Manifests previous) {
        return Mono.fromCallable(() -> readAgain(previous))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(present -> previous == null
                                || ResourceChange.between(previous.all(), present.all())
                                        .isEmpty()
                        ? Mono.just(present)
                        : Mono.delay(QUIET_PERIOD, time.scheduler()).then(readUntilUnchanged(present)));
    }

    private Manifests readAgain(@Nullable Manifests previous) {
        FolderWatcher current = watcher;
        if (current != null) {
            current.updateFolders();
        }
        return previous == null ? readAll() : previous.withResources(loader.load(resourcesPaths));
    }

    @Override
    public Flux<Mono<Manifests>> changes() {
        return Flux.<Boolean>create(
                        sink -> {
                            FolderWatcher opened = FolderWatcher.open(resourcesPaths, () -> sink.next(true));
                            watcher = opened;
                            sink.onDispose(() -> runBlocking(opened::close));
                            runBlocking(opened::updateFolders);
                        },
                        FluxSink.OverflowStrategy.LATEST)
                .switchMap(change -> Mono.delay(QUIET_PERIOD, time.scheduler()).thenReturn(read()));
    }

    /** Registering and closing wait for a thread of the JDK, and any thread may start or stop a runtime. */
    private static void runBlocking(Runnable step) {
        if (Schedulers.isInNonBlockingThread()) {
            Schedulers.boundedElastic().schedule(step);
        } else {
            step.run();
        }
    }

    @Override
    public String describe() {
        return "Watching directories: " + resourcesPaths;
    }
}
