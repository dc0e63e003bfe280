package com.example.runs.contract;

import dev.inlay.actor.Reminder;
import dev.inlay.binding.Binding;
import dev.inlay.job.Job;
import dev.inlay.pubsub.Topic;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** The methods for named jobs, listeners and bindings, and in an actor for reminders. */
public class HandlerMethods {
    @Autowired
    Behaviour behaviour;

    @Job(value = "plain-*", attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Topic(name = "plain", deadLetterTopic = "dead")
    @Binding("plain")
    @Reminder
    public void plain(String id) {
        behaviour.plain(id);
    }

    @Job(value = "async-*", attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Topic(name = "async", deadLetterTopic = "dead")
    @Binding("async")
    @Reminder
    @Async
    public void async(String id) {
        behaviour.plain(id);
    }

    @Job(value = "stage-*", attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Topic(name = "stage", deadLetterTopic = "dead")
    @Binding("stage")
    @Reminder
    public CompletableFuture<Void> stage(String id) {
        return behaviour.stage(id);
    }

    @Job(value = "future-*", attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Topic(name = "future", deadLetterTopic = "dead")
    @Binding("future")
    @Reminder
    public Future<Void> future(String id) {
        return behaviour.future(id);
    }

    @Job(value = "mono-*", attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Topic(name = "mono", deadLetterTopic = "dead")
    @Binding("mono")
    @Reminder
    public Mono<Void> mono(String id) {
        return behaviour.mono(id);
    }

    @Job(value = "plainTransactional-*", attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Topic(name = "plainTransactional", deadLetterTopic = "dead")
    @Binding("plaintransactional")
    @Reminder
    @Transactional
    public void plainTransactional(String id) {
        behaviour.plain(id);
    }

    @Job(value = "asyncTransactional-*", attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Topic(name = "asyncTransactional", deadLetterTopic = "dead")
    @Binding("asynctransactional")
    @Reminder
    @Async
    @Transactional
    public void asyncTransactional(String id) {
        behaviour.plain(id);
    }

    @Job(value = "stageTransactional-*", attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Topic(name = "stageTransactional", deadLetterTopic = "dead")
    @Binding("stagetransactional")
    @Reminder
    @Transactional
    public CompletableFuture<Void> stageTransactional(String id) {
        return behaviour.stage(id);
    }

    @Job(value = "futureTransactional-*", attempts = 2, backoff = "10ms", timeout = "${timeout}")
    @Topic(name = "futureTransactional", deadLetterTopic = "dead")
    @Binding("futuretransactional")
    @Reminder
    @Transactional
    public Future<Void> futureTransactional(String id) {
        return behaviour.future(id);
    }
}
