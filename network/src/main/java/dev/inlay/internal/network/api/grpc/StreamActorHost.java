package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.internal.actor.ActorHost;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsRequestAlpha1;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsRequestAlpha1.RequestTypeCase;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsRequestFailedAlpha1;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsRequestInvokeResponseAlpha1;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsResponseAlpha1;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsResponseDeactivateRequestAlpha1;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsResponseInvokeRequestAlpha1;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsResponseReminderRequestAlpha1;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsResponseTimerRequestAlpha1;
import io.grpc.Status;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * Calls the actors of an application by the stream that it has opened. Each request has a number, which its response repeats.
 * Thread-safe.
 */
final class StreamActorHost implements ActorHost {

    private static final Logger LOG = LoggerFactory.getLogger(StreamActorHost.class);

    /** With this header, the response is an error of the actor; it is the one of applications with HTTP. */
    private static final String ERROR_HEADER = "X-Daprerrorresponseheader";

    private final Consumer<SubscribeActorEventsResponseAlpha1> application;
    private final AtomicLong lastId = new AtomicLong();
    private final Map<String, MonoSink<SubscribeActorEventsRequestAlpha1>> pending = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    /** @param application sends a message to the application; must accept calls of several threads */
    StreamActorHost(Consumer<SubscribeActorEventsResponseAlpha1> application) {
        this.application = application;
    }

    private Mono<SubscribeActorEventsRequestAlpha1> request(
            Function<String, SubscribeActorEventsResponseAlpha1.Builder> message) {
        return Mono.create(sink -> {
            String id = Long.toString(lastId.incrementAndGet());
            pending.put(id, sink);
            sink.onDispose(() -> pending.remove(id));
            if (isClosed) {
                sink.error(disconnected());
            } else {
                application.accept(message.apply(id).build());
            }
        });
    }

    private static IllegalStateException disconnected() {
        return new IllegalStateException("actor host disconnected before responding");
    }

    /** Passes a response to the call that waits for it. */
    void respond(SubscribeActorEventsRequestAlpha1 response) {
        MonoSink<SubscribeActorEventsRequestAlpha1> caller = pending.remove(id(response));
        if (caller == null) {
            LOG.warn("Received a response for the unknown actor request '{}'", id(response));
        } else {
            caller.success(response);
        }
    }

    private static String id(SubscribeActorEventsRequestAlpha1 response) {
        return switch (response.getRequestTypeCase()) {
            case INVOKE_RESPONSE -> response.getInvokeResponse().getId();
            case REMINDER_RESPONSE -> response.getReminderResponse().getId();
            case TIMER_RESPONSE -> response.getTimerResponse().getId();
            case DEACTIVATE_RESPONSE -> response.getDeactivateResponse().getId();
            case REQUEST_FAILED -> response.getRequestFailed().getId();
            case INITIAL_REQUEST, REQUESTTYPE_NOT_SET -> "";
        };
    }

    /** The stream has ended. All calls in progress fail. */
    void close() {
        isClosed = true;
        pending.values().forEach(caller -> caller.error(disconnected()));
    }

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        String method = request.actorMethod();
        return request.body()
                .toBytes(Integer.MAX_VALUE)
                .defaultIfEmpty(new byte[0])
                .flatMap(body -> request(id -> {
                            SubscribeActorEventsResponseInvokeRequestAlpha1.Builder call =
                                    SubscribeActorEventsResponseInvokeRequestAlpha1.newBuilder()
                                            .setId(id)
                                            .setActorType(actor.type())
                                            .setActorId(actor.id())
                                            .setMethod(method)
                                            .setData(UnsafeByteOperations.unsafeWrap(body));
                            request.headers().forEach((name, values) -> call.putMetadata(name, values.get(0)));
                            return SubscribeActorEventsResponseAlpha1.newBuilder()
                                    .setInvokeRequest(call);
                        })
                        .flatMap(response -> response.getRequestTypeCase() == RequestTypeCase.INVOKE_RESPONSE
                                ? Mono.just(read(response.getInvokeResponse()))
                                : Mono.error(failure(actor, method, response.getRequestFailed()))));
    }

    private static InvokeResponse read(SubscribeActorEventsRequestInvokeResponseAlpha1 response) {
        MessageHeaders.Builder headers = MessageHeaders.builder();
        response.getMetadataMap().forEach(headers::set);
        if (response.getError()) {
            headers.set(ERROR_HEADER, "true");
        }
        return new InvokeResponse(
                200, headers.build(), MessageBody.of(response.getData().toByteArray()));
    }

    private static RuntimeException failure(
            ActorKey actor, String method, SubscribeActorEventsRequestFailedAlpha1 failed) {
        Status status = Status.fromCodeValue(failed.getCode());
        return status.getCode() == Status.Code.NOT_FOUND
                ? new ActorMethodNotFoundException(actor, method)
                : new IllegalStateException(
                        "error from actor service: (" + status.getCode() + ") " + failed.getMessage());
    }

    @Override
    public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
        return request(id -> trigger.kind() == ActorTrigger.Kind.TIMER
                        ? SubscribeActorEventsResponseAlpha1.newBuilder().setTimerRequest(timer(id, actor, trigger))
                        : SubscribeActorEventsResponseAlpha1.newBuilder()
                                .setReminderRequest(reminder(id, actor, trigger)))
                .flatMap(response -> switch (response.getRequestTypeCase()) {
                    case REMINDER_RESPONSE ->
                        Mono.just(result(response.getReminderResponse().getCancel()));
                    case TIMER_RESPONSE ->
                        Mono.just(result(response.getTimerResponse().getCancel()));
                    default -> Mono.error(failure(actor, trigger.name(), response.getRequestFailed()));
                });
    }

    private static TriggerResult result(boolean isCancelled) {
        return isCancelled ? TriggerResult.CANCEL : TriggerResult.CONTINUE;
    }

    private static SubscribeActorEventsResponseTimerRequestAlpha1.Builder timer(
            String id, ActorKey actor, ActorTrigger trigger) {
        SubscribeActorEventsResponseTimerRequestAlpha1.Builder timer =
                SubscribeActorEventsResponseTimerRequestAlpha1.newBuilder()
                        .setId(id)
                        .setActorType(actor.type())
                        .setActorId(actor.id())
                        .setName(trigger.name())
                        .setDueTime(trigger.dueTime())
                        .setPeriod(trigger.period())
                        .setCallback(trigger.callback());
        trigger.headers().forEach((name, values) -> timer.putMetadata(name, values.getFirst()));
        return trigger.data().isPresent() ? timer.setData(JobMessages.data(trigger.data())) : timer;
    }

    private static SubscribeActorEventsResponseReminderRequestAlpha1.Builder reminder(
            String id, ActorKey actor, ActorTrigger trigger) {
        SubscribeActorEventsResponseReminderRequestAlpha1.Builder reminder =
                SubscribeActorEventsResponseReminderRequestAlpha1.newBuilder()
                        .setId(id)
                        .setActorType(actor.type())
                        .setActorId(actor.id())
                        .setName(trigger.name())
                        .setDueTime(trigger.dueTime())
                        .setPeriod(trigger.period());
        trigger.headers().forEach((name, values) -> reminder.putMetadata(name, values.getFirst()));
        return trigger.data().isPresent() ? reminder.setData(JobMessages.data(trigger.data())) : reminder;
    }

    @Override
    public Mono<Void> deactivate(ActorKey actor) {
        if (isClosed) {
            // The actor has ended with the application.
            return Mono.empty();
        }
        return request(id -> SubscribeActorEventsResponseAlpha1.newBuilder()
                        .setDeactivateRequest(SubscribeActorEventsResponseDeactivateRequestAlpha1.newBuilder()
                                .setId(id)
                                .setActorType(actor.type())
                                .setActorId(actor.id())))
                .then();
    }
}
