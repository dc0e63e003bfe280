package dev.inlay.internal.network.identity;

import dev.inlay.internal.file.TextFiles;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/**
 * Trust anchors in a file that is kept up to date: in a volume from a ConfigMap, where Kubernetes replaces files by
 * changing a symbolic link, or a plain file. The file is read every two seconds, which works in both cases and on every
 * file system. New content without valid certificates is ignored, with one warning.
 *
 * <p>Thread-safe.
 */
public final class TrustAnchorsFile implements TrustAnchors, Disposable {

    private static final Logger LOG = LoggerFactory.getLogger(TrustAnchorsFile.class);

    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(5);

    private final Path file;
    private final Sinks.Many<String> changes = Sinks.many().multicast().directBestEffort();
    private final Disposable watch;
    private volatile TrustAnchors current;
    private String rejected = "";

    private TrustAnchorsFile(Path file, TrustAnchors first, TimeSource time) {
        this.file = file;
        this.current = first;
        this.watch = Flux.interval(PERIOD, time.scheduler())
                .onBackpressureDrop()
                .concatMap(tick -> read(file).onErrorResume(IOException.class, gone -> Mono.empty()), 1)
                .subscribe(this::update);
    }

    /**
     * Reads the file and watches it. Waits as long as the file is missing or empty, with a warning every five seconds:
     * in a new cluster it is written when sentry has started. Fails with {@link IllegalArgumentException} if it has
     * invalid content.
     */
    public static Mono<TrustAnchorsFile> open(Path file, TimeSource time) {
        return open(file, Mono.empty(), time);
    }

    /**
     * As {@link #open(Path, TimeSource)}, with a fallback for the time until the file is written. Kubernetes may take
     * more than a minute to update the files of a changed ConfigMap in a pod.
     *
     * @param fallback returns the content of the file as long as it is missing; empty if unknown
     */
    public static Mono<TrustAnchorsFile> open(Path file, Mono<String> fallback, TimeSource time) {
        String source = "the file of trust anchors " + file;
        return read(file)
                .filter(text -> !text.isBlank())
                .onErrorResume(IOException.class, missing -> fallback.switchIfEmpty(Mono.error(missing)))
                .switchIfEmpty(fallback)
                .switchIfEmpty(Mono.error(() -> new NoSuchFileException(file.toString())))
                .retryWhen(Retry.from(failures -> failures.concatMap(failure -> {
                    if (!(failure.failure() instanceof IOException missing)) {
                        return Mono.error(failure.failure());
                    }
                    if (failure.totalRetries() * PERIOD.toSeconds() % WARNING_INTERVAL.toSeconds()
                            < PERIOD.toSeconds()) {
                        LOG.warn(
                                "Trust anchors file '{}' not found or empty, waiting... ({})",
                                file,
                                missing.toString());
                    }
                    return Mono.delay(PERIOD, time.scheduler());
                })))
                .map(text -> new TrustAnchorsFile(file, TrustAnchors.of(text, source), time));
    }

    private static Mono<String> read(Path file) {
        return Mono.fromCallable(() -> TextFiles.read(file)).subscribeOn(Schedulers.boundedElastic());
    }

    private void update(String text) {
        if (text.equals(current.pem()) || text.equals(rejected)) {
            return;
        }
        try {
            current = TrustAnchors.of(text, "the file of trust anchors " + file);
            rejected = "";
            LOG.info("Trust anchors of {} have changed", file);
            changes.tryEmitNext(text);
        } catch (IllegalArgumentException e) {
            rejected = text;
            LOG.warn("{}; the previous ones stay valid", e.getMessage());
        }
    }

    @Override
    public List<X509Certificate> certificates() {
        return current.certificates();
    }

    @Override
    public String pem() {
        return current.pem();
    }

    @Override
    public Flux<String> changes() {
        return changes.asFlux();
    }

    /** Stops watching. The last trust anchors stay valid. */
    @Override
    public void dispose() {
        watch.dispose();
        changes.tryEmitComplete();
    }

    @Override
    public boolean isDisposed() {
        return watch.isDisposed();
    }
}
