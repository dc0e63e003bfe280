package dev.inlay.background;

import dev.inlay.actor.Reminder;
import dev.inlay.binding.Binding;
import dev.inlay.job.Job;
import dev.inlay.pubsub.Topic;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.validation.annotation.Validated;
import reactor.core.publisher.Mono;

/** Each method is a background method of every kind but {@link Tasks}, and runs the script that its argument names. */
@Validated
public abstract class Work {

    static final List<String> METHODS = List.of(
            "plain",
            "transactional",
            "async",
            "asyncFuture",
            "future",
            "mono",
            "flux",
            "retried",
            "cached",
            "secured",
            "validated");

    @Job("plain-*")
    @Topic(
            name = "plain",
            metadata = {"deliveryMaxAttempts=2", "deliveryConcurrency=100"})
    @Binding("plain")
    @Reminder
    public void plain(String id) {
        Script.run(id);
    }

    @Job("transactional-*")
    @Topic(
            name = "transactional",
            metadata = {"deliveryMaxAttempts=2", "deliveryConcurrency=100"})
    @Binding("transactional")
    @Reminder
    @Transactional
    public void transactional(String id) {
        Script.run(id);
    }

    @Job("async-*")
    @Topic(
            name = "async",
            metadata = {"deliveryMaxAttempts=2", "deliveryConcurrency=100"})
    @Binding("async")
    @Reminder
    @Async("mail")
    @Transactional
    public void async(String id) {
        Script.run(id);
    }

    @Job("asyncFuture-*")
    @Topic(
            name = "asyncFuture",
            metadata = {"deliveryMaxAttempts=2", "deliveryConcurrency=100"})
    @Binding("asyncfuture")
    @Reminder
    @Async("mail")
    public CompletableFuture<Void> asyncFuture(String id) {
        Script.run(id);
        return CompletableFuture.allOf();
    }

    @Job("future-*")
    @Topic(
            name = "future",
            metadata = {"deliveryMaxAttempts=2", "deliveryConcurrency=100"})
    @Binding("future")
    @Reminder
    public CompletableFuture<Void> future(String id) {
        return CompletableFuture.runAsync(() -> Script.run(id));
    }

    @Job("mono-*")
    @Topic(
            name = "mono",
            metadata = {"deliveryMaxAttempts=2", "deliveryConcurrency=100"})
    @Binding("mono")
    @Reminder
    public Mono<Void> mono(String id) {
        return Mono.fromRunnable(() -> Script.run(id));
    }

    @Job("retried-*")
    @Topic(
            name = "retried",
            metadata = {"deliveryMaxAttempts=2", "deliveryConcurrency=100"})
    @Binding("retried")
    @Reminder
    @Retryable(backoff = @Backoff(1))
    @Transactional
    public void retried(String id) {
        Script.run(id);
    }

    @Job("cached-*")
    @Topic(
            name = "cached",
            metadata = {"deliveryMaxAttempts=2", "deliveryConcurrency=100"})
    @Binding("cached")
    @Reminder
    @Cacheable("results")
    @Transactional
    public String cached(String id) {
        Script.run(id);
        return id;
    }

    @Job("secured-*")
    @Topic(
            name = "secured",
            metadata = {"deliveryMaxAttempts=2", "deliveryConcurrency=100"})
    @Binding("secured")
    @Reminder
    @PreAuthorize("hasRole('ADMIN')")
    public void secured(String id) {
        Script.run(id);
    }

    @Job("validated-*")
    @Topic(
            name = "validated",
            metadata = {"deliveryMaxAttempts=2", "deliveryConcurrency=100"})
    @Binding("validated")
    @Reminder
    public @Size(max = 1) String validated(String id) {
        return id;
    }
}
