package dev.inlay.background;

import dev.inlay.job.Durable;
import dev.inlay.job.TaskFailure;
import jakarta.validation.constraints.Size;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.validation.annotation.Validated;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The methods of {@link Work} for background tasks. A method cannot have both {@code @Job} and {@code @Durable}. */
@Validated
@ConditionalOnProperty(name = "tasks", matchIfMissing = true)
public class Tasks {

    @Durable(attempts = 2, backoff = "10ms")
    public void plain(String id) {
        Script.run(id);
    }

    @Durable(onFailure = "gaveUp")
    public void watched(String id) {
        Script.run(id);
    }

    @Durable
    public void gaveUp(String id, TaskFailure failure) {
        Script.of(id).failure.complete(new IllegalStateException(failure.message()));
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Transactional
    public void transactional(String id) {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Async("mail")
    @Transactional
    public void async(String id) {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Async("mail")
    public CompletableFuture<Void> asyncFuture(String id) {
        Script.run(id);
        return CompletableFuture.allOf();
    }

    @Durable(attempts = 2, backoff = "10ms")
    public CompletableFuture<Void> future(String id) {
        return CompletableFuture.runAsync(() -> Script.run(id));
    }

    @Durable(attempts = 2, backoff = "10ms")
    public Mono<Void> mono(String id) {
        return Mono.fromRunnable(() -> Script.run(id));
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Retryable(backoff = @Backoff(1))
    @Transactional
    public void retried(String id) {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    @Cacheable("results")
    @Transactional
    public String cached(String id) {
        Script.run(id);
        return id;
    }

    @Durable(attempts = 2, backoff = "10ms")
    @PreAuthorize("hasRole('ADMIN')")
    public void secured(String id) {
        Script.run(id);
    }

    @Durable(attempts = 2, backoff = "10ms")
    public @Size(max = 1) String validated(String id) {
        return id;
    }

    @Durable(attempts = 2, backoff = "10ms")
    public Flux<String> flux(String id) {
        return Script.runAfterElements(id);
    }

    @Durable(timeout = "300ms", backoff = "10ms")
    @Transactional
    public void impatient(String id) {
        Script.run(id);
    }
}
