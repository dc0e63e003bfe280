package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.codec.JsonCodec;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.ActorHost;
import dev.inlay.internal.actor.ActorRuntimeStatus;
import dev.inlay.internal.actor.ActorTimer;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Actors of some classes, with their state in memory. Calls are not queued, so tests make one at a time or let them overlap on
 * purpose.
 */
final class LocalActors implements RawActorClient {

    static final Duration LIMIT = Duration.ofSeconds(10);

    final Map<ActorKey, Map<String, String>> state = new ConcurrentHashMap<>();
    final Map<String, JobSpec> reminders = new TreeMap<>();
    final Map<String, ActorTimer> timers = new TreeMap<>();

    /** What was changed, in order. */
    final List<String> changes = new ArrayList<>();

    final List<InvokeRequest> requests = new ArrayList<>();

    @Nullable RuntimeException storeFailure;

    @Nullable RuntimeException schedulerFailure;

    String epoch = "";

    final ActorClient client = ActorClients.of(this, JsonCodec.standard());
    private ActorHost host;

    LocalActors(Class<?>... types) {
        this(ActorDependencies.NONE, types);
    }

    LocalActors(ActorDependencies dependencies, Class<?>... types) {
        this.host = new ActorBeans(
                Arrays.stream(types).map(ActorClass::new).toList(),
                this,
                JsonCodec.standard(),
                dependencies,
                Schedulers.boundedElastic());
    }

    /** Replaces the code, and keeps the state and the reminders. */
    void deploy(ActorClass type, TimeSource time) {
        deploy(type, time, null);
    }

    void deploy(ActorClass type, TimeSource time, @Nullable Contracts contracts) {
        host = new ActorBeans(
                List.of(type),
                this,
                JsonCodec.standard(),
                ActorDependencies.NONE,
                Schedulers.boundedElastic(),
                ActorBeans::noClient,
                time,
                contracts);
    }

    ActorHost host() {
        return host;
    }

    void put(ActorKey actor, String key, String json) {
        state.computeIfAbsent(actor, any -> new TreeMap<>()).put(key, json);
    }

    Map<String, String> state(ActorKey actor) {
        return state.getOrDefault(actor, Map.of());
    }

    void deactivate(ActorKey actor) {
        host.deactivate(actor).block(LIMIT);
    }

    /** Delivers a reminder that exists. A reminder without period is deleted before. */
    void remind(ActorKey actor, String name) {
        JobSpec reminder = Objects.requireNonNull(reminders.get(name), name);
        if (reminder.schedule() == null) {
            reminders.remove(name);
        }
        ActorHost.TriggerResult result = host.trigger(
                        actor, new ActorTrigger(name, ActorTrigger.Kind.REMINDER, reminder.data(), "", "", ""))
                .block(LIMIT);
        if (result == ActorHost.TriggerResult.CANCEL) {
            reminders.remove(name);
        }
    }

    /** Calls a method with a body, as applications with other SDKs do. Returns the body, or the text of the error. */
    String call(ActorKey actor, String method, String body, String... headers) {
        InvokeRequest request =
                new InvokeRequest("", "PUT", method).withBody(MessageBody.of(body.getBytes(StandardCharsets.UTF_8)));
        for (int i = 0; i < headers.length; i += 2) {
            request = request.withHeader(headers[i], headers[i + 1]);
        }
        return Objects.requireNonNull(host.invoke(actor, request)
                .map(response ->
                        new String(Objects.requireNonNull(response.body().bufferedBytes()), StandardCharsets.UTF_8))
                .onErrorResume(error -> Mono.just(String.valueOf(error.getMessage())))
                .block(LIMIT));
    }

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        requests.add(request);
        return host.invoke(actor, request)
                .onErrorMap(error -> error instanceof InlayException
                        ? error
                        : InlayException.of(ActorError.INVOKE, String.valueOf(error.getMessage())));
    }

    @Override
    public Mono<StoredValue> getState(ActorKey actor, String key) {
        return getState(actor, List.of(key)).mapNotNull(values -> values.get(key));
    }

    @Override
    public Mono<Map<String, StoredValue>> getState(ActorKey actor, List<String> keys) {
        return Mono.fromSupplier(() -> {
            changes.add("read " + keys);
            Map<String, StoredValue> found = new LinkedHashMap<>();
            state(actor).forEach((key, json) -> {
                if (keys.contains(key)) {
                    found.put(key, new StoredValue(StateValue.json(json.getBytes(StandardCharsets.UTF_8)), null));
                }
            });
            return found;
        });
    }

    @Override
    public Mono<Void> changeState(ActorKey actor, List<StateChange> operations) {
        return Mono.fromRunnable(() -> {
            if (storeFailure != null) {
                throw storeFailure;
            }
            List<String> texts = new ArrayList<>();
            for (StateChange change : operations) {
                StateValue value = change.value();
                if (value == null) {
                    state(actor).remove(change.key());
                    texts.add("delete " + change.key());
                } else {
                    put(actor, change.key(), new String(value.bytes(), StandardCharsets.UTF_8));
                    texts.add("save " + change.key());
                }
            }
            changes.add(String.join(", ", texts));
        });
    }

    @Override
    public Mono<Void> createReminder(JobSpec reminder, boolean overwrite) {
        return Mono.fromRunnable(() -> {
            // The reminder of the outbox has nothing to do unless a process crashes; ActorOutboxTests covers that.
            if (reminder.key().name().startsWith(ActorOutbox.KEY)) {
                return;
            }
            changes.add("create reminder " + reminder.key().name());
            reminders.put(reminder.key().name(), reminder);
        });
    }

    @Override
    public Mono<Void> deleteReminder(ActorKey actor, String name) {
        return Mono.fromRunnable(() -> {
            if (schedulerFailure != null) {
                throw schedulerFailure;
            }
            changes.add("delete reminder " + name);
            reminders.remove(name);
        });
    }

    @Override
    public Mono<Void> createTimer(ActorKey actor, ActorTimer timer) {
        return Mono.fromRunnable(() -> timers.put(timer.name(), timer));
    }

    @Override
    public Mono<Void> deleteTimer(ActorKey actor, String name) {
        return Mono.fromRunnable(() -> timers.remove(name));
    }

    @Override
    public Mono<JobSpec> getReminder(ActorKey actor, String name) {
        return Mono.error(new UnsupportedOperationException());
    }

    @Override
    public Flux<JobSpec> listReminders(ActorKey actor) {
        return Flux.fromIterable(reminders.values());
    }

    @Override
    public Mono<String> reminderEpoch() {
        return Mono.just(epoch);
    }

    @Override
    public Mono<Void> deleteReminders(ActorKey actor) {
        return Mono.error(new UnsupportedOperationException());
    }

    @Override
    public Mono<List<ActorTimer>> listTimers(ActorKey actor) {
        return Mono.error(new UnsupportedOperationException());
    }

    @Override
    public ActorRuntimeStatus status() {
        return new ActorRuntimeStatus(ActorRuntimeStatus.Phase.RUNNING, true, "", Map.of());
    }
}
