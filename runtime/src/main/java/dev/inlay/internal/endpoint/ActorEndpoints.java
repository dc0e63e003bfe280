package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.actor.ActorKey;
import dev.inlay.error.ActorError;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.ActorRuntimeStatus;
import dev.inlay.internal.actor.ActorTimer;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.actor.StuckTurn;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.job.client.RawJobClient;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.ReminderSchedule;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The routes for actors. */
final class ActorEndpoints implements HttpBlock {

    private static final String ACTOR = "v1.0/actors/{actorType}/{actorId}";

    private static final int MAX_STUCK_TURNS = 100;

    private final ApiBackend backend;
    private final RawActorClient actors;

    ActorEndpoints(ApiBackend backend) {
        this.backend = backend;
        this.actors = backend.client(RawActorClient.class);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("ExecuteActorStateTransaction", "POST PUT", ACTOR + "/state", this::changeState),
                Route.of("InvokeActor", "GET POST DELETE PUT", ACTOR + "/method/{method}", this::invoke),
                Route.of("GetActorState", "GET", ACTOR + "/state/{key}", this::getState),
                Route.of("RegisterActorReminder", "POST PUT", ACTOR + "/reminders/{name}", this::createReminder),
                Route.of("RegisterActorTimer", "POST PUT", ACTOR + "/timers/{name}", this::createTimer),
                Route.of("UnregisterActorReminder", "DELETE", ACTOR + "/reminders/{name}", this::deleteReminder),
                Route.of("UnregisterActorTimer", "DELETE", ACTOR + "/timers/{name}", this::deleteTimer),
                Route.of("GetActorReminder", "GET", ACTOR + "/reminders/{name}", this::getReminder),
                Route.of("ListActorReminders", "GET", ACTOR + "/reminders", this::listReminders),
                Route.of("GetActorTimer", "GET", ACTOR + "/timers/{name}", this::getTimer),
                Route.of("ListActorTimers", "GET", ACTOR + "/timers", this::listTimers),
                Route.of("ListStuckActorTurns", "GET", "v1.0-alpha1/actors/stuck", this::listStuckTurns));
    }

    private static ActorKey actor(ApiCall call) {
        return new ActorKey(call.parameter("actorType"), call.parameter("actorId"));
    }

    private Mono<InvokeResponse> invoke(ApiCall call) {
        return RequestBodies.bytes(call.request(), CommonError.BAD_REQUEST).flatMap(body -> {
            InvokeRequest request = call.request();
            MessageHeaders headers =
                    request.headers().toBuilder().set("Dapr-API-Call", "true").build();
            return actors.invoke(
                    actor(call),
                    request.withPlainMethod(call.parameter("method"))
                            .withHeaders(headers)
                            .withBody(MessageBody.of(body)));
        });
    }

    private Mono<InvokeResponse> getState(ApiCall call) {
        return actors.getState(
                        actor(call), call.parameter("key"), call.request().headers())
                .filter(stored -> stored.value().bytes().length > 0)
                .map(StateResponses::value)
                .defaultIfEmpty(Responses.NO_CONTENT);
    }

    private Mono<InvokeResponse> changeState(ApiCall call) {
        return body(call)
                .flatMap(body -> actors.changeState(
                        actor(call),
                        StateRequests.actorTransaction(body).stream()
                                .map(ActorEndpoints::change)
                                .toList(),
                        call.request().headers()))
                .thenReturn(Responses.NO_CONTENT);
    }

    private static StateChange change(StoreOperation operation) {
        return operation instanceof StoreSet set
                ? new StateChange(set.key(), set.value(), set.etag(), set.metadata())
                : new StateChange(operation.key(), null, operation.etag(), Map.of());
    }

    private static Mono<byte[]> body(ApiCall call) {
        return RequestBodies.bytes(call.request(), CommonError.MALFORMED_REQUEST);
    }

    private Mono<InvokeResponse> createReminder(ApiCall call) {
        return body(call)
                .flatMap(body -> {
                    ActorRequests.Reminder reminder = ActorRequests.reminder(body, actor(call), call.parameter("name"));
                    return actors.createReminder(reminder.job(), reminder.overwrite());
                })
                .thenReturn(Responses.NO_CONTENT);
    }

    private Mono<InvokeResponse> createTimer(ApiCall call) {
        return body(call)
                .flatMap(body -> actors.createTimer(actor(call), ActorRequests.timer(body, call.parameter("name"))))
                .thenReturn(Responses.NO_CONTENT);
    }

    private Mono<InvokeResponse> deleteReminder(ApiCall call) {
        return ignoringBody(call, actors.deleteReminder(actor(call), call.parameter("name")));
    }

    private Mono<InvokeResponse> deleteTimer(ApiCall call) {
        return ignoringBody(call, actors.deleteTimer(actor(call), call.parameter("name")));
    }

    /** As in Dapr, a body must be valid although it is not used. */
    private static Mono<InvokeResponse> ignoringBody(ApiCall call, Mono<Void> deletion) {
        return RequestBodies.bytes(call.request(), CommonError.BODY_READ)
                .doOnNext(RequestBodies::checkObject)
                .then(deletion)
                .thenReturn(Responses.NO_CONTENT);
    }

    private Mono<InvokeResponse> getReminder(ApiCall call) {
        return actors.getReminder(actor(call), call.parameter("name"))
                .map(reminder -> Responses.json(200, Json.write(json -> write(json, reminder, false, null))));
    }

    private Mono<InvokeResponse> listReminders(ApiCall call) {
        boolean withNextTime = "true".equals(call.query("nextTime"));
        return BulkLimits.collect(
                        actors.listReminders(actor(call)),
                        reminder -> reminder.data().value().length)
                .map(reminders -> Responses.json(200, Json.write(json -> {
                    json.writeStartObject();
                    json.writeArrayFieldStart("reminders");
                    for (JobSpec reminder : reminders) {
                        write(
                                json,
                                reminder,
                                true,
                                withNextTime
                                        ? backend.client(RawJobClient.class).nextTime(reminder)
                                        : null);
                    }
                    json.writeEndArray();
                    json.writeEndObject();
                })));
    }

    private static void write(JsonGenerator json, JobSpec reminder, boolean withName, @Nullable Instant next)
            throws IOException {
        JobTarget.Actor target = (JobTarget.Actor) reminder.key().target();
        json.writeStartObject();
        if (withName) {
            json.writeStringField("name", reminder.key().name());
        }
        writeActor(json, new ActorKey(target.type(), target.id()));
        writeData(json, reminder.data());
        writeIfPresent(json, "dueTime", reminder.dueTime());
        writeIfPresent(json, "period", ReminderSchedule.periodOf(reminder));
        writeIfPresent(json, "ttl", reminder.ttl());
        writeIfPresent(json, "nextTime", next == null ? null : next.toString());
        json.writeEndObject();
    }

    private Mono<InvokeResponse> getTimer(ApiCall call) {
        String name = call.parameter("name");
        ActorKey actor = actor(call);
        return actors.listTimers(actor)
                .flatMapIterable(timers -> timers)
                .filter(timer -> timer.name().equals(name))
                .next()
                .map(timer -> Responses.json(200, Json.write(json -> write(json, actor, timer, false))))
                .switchIfEmpty(Mono.error(() -> InlayException.of(ActorError.TIMER_NOT_FOUND, name)));
    }

    private Mono<InvokeResponse> listTimers(ApiCall call) {
        ActorKey actor = actor(call);
        return actors.listTimers(actor)
                .map(timers -> Responses.json(200, Json.write(json -> {
                    json.writeStartObject();
                    json.writeArrayFieldStart("timers");
                    for (ActorTimer timer : timers) {
                        write(json, actor, timer, true);
                    }
                    json.writeEndArray();
                    json.writeEndObject();
                })));
    }

    private static void write(JsonGenerator json, ActorKey actor, ActorTimer timer, boolean withName)
            throws IOException {
        json.writeStartObject();
        if (withName) {
            json.writeStringField("name", timer.name());
        }
        writeActor(json, actor);
        writeData(json, timer.data());
        writeIfPresent(json, "dueTime", timer.dueTime());
        writeIfPresent(json, "period", timer.period());
        writeIfPresent(json, "ttl", timer.ttl());
        writeIfPresent(json, "callback", timer.callback());
        json.writeEndObject();
    }

    private Mono<InvokeResponse> listStuckTurns(ApiCall call) {
        return Mono.fromSupplier(() -> Responses.json(200, Json.write(json -> {
            List<StuckTurn> turns = actors.stuckTurns();
            json.writeStartObject();
            json.writeNumberField("count", turns.size());
            json.writeArrayFieldStart("turns");
            for (StuckTurn turn : turns.subList(0, Math.min(turns.size(), MAX_STUCK_TURNS))) {
                json.writeStartObject();
                writeActor(json, turn.actor());
                json.writeStringField("method", turn.name());
                json.writeNumberField("seconds", turn.duration().toSeconds());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        })));
    }

    private static void writeActor(JsonGenerator json, ActorKey actor) throws IOException {
        json.writeStringField("actorID", actor.id());
        json.writeStringField("actorType", actor.type());
    }

    private static void writeData(JsonGenerator json, JobData data) throws IOException {
        if (!ReminderData.isEmpty(data)) {
            json.writeFieldName("data");
            Json.writeDocument(json, ReminderData.toJson(data));
        }
    }

    private static void writeIfPresent(JsonGenerator json, String field, @Nullable String text) throws IOException {
        if (text != null && !text.isEmpty()) {
            json.writeStringField(field, text);
        }
    }

    @Override
    public void writeMetadata(JsonGenerator json) throws IOException {
        ActorRuntimeStatus status = actors.status();
        Map<String, Long> stuck = actors.stuckTurns().stream()
                .collect(Collectors.groupingBy(turn -> turn.actor().type(), Collectors.counting()));
        json.writeObjectFieldStart("actorRuntime");
        json.writeStringField("runtimeStatus", status.phase().name());
        if (!status.activeActors().isEmpty()) {
            json.writeArrayFieldStart("activeActors");
            for (Map.Entry<String, Integer> type : status.activeActors().entrySet()) {
                json.writeStartObject();
                json.writeStringField("type", type.getKey());
                if (type.getValue() > 0) {
                    json.writeNumberField("count", type.getValue());
                }
                Long stuckTurns = stuck.get(type.getKey());
                if (stuckTurns != null) {
                    json.writeNumberField("stuck", stuckTurns);
                }
                json.writeEndObject();
            }
            json.writeEndArray();
        }
        json.writeBooleanField("hostReady", status.isHostReady());
        json.writeStringField("placement", status.placement());
        json.writeEndObject();
    }
}
