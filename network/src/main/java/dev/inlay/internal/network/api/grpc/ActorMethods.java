package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.actor.ActorKey;
import dev.inlay.codec.JsonCodec;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.error.StateError;
import dev.inlay.internal.actor.ActorRegistry;
import dev.inlay.internal.actor.ActorRuntimeStatus;
import dev.inlay.internal.actor.ActorTimer;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.app.FailurePolicyMessages;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.network.peer.GoStatus;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.ReminderSchedule;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.metadata.MetadataClient;
import dev.inlay.metadata.RuntimeMetadata;
import dev.inlay.peer.PeerException;
import dev.inlay.protocol.internal.api.DaprActorsProtos.ActorReminder;
import dev.inlay.protocol.internal.api.DaprActorsProtos.ExecuteActorStateTransactionRequest;
import dev.inlay.protocol.internal.api.DaprActorsProtos.GetActorReminderRequest;
import dev.inlay.protocol.internal.api.DaprActorsProtos.GetActorReminderResponse;
import dev.inlay.protocol.internal.api.DaprActorsProtos.GetActorStateRequest;
import dev.inlay.protocol.internal.api.DaprActorsProtos.GetActorStateResponse;
import dev.inlay.protocol.internal.api.DaprActorsProtos.InvokeActorRequest;
import dev.inlay.protocol.internal.api.DaprActorsProtos.InvokeActorResponse;
import dev.inlay.protocol.internal.api.DaprActorsProtos.ListActorRemindersRequest;
import dev.inlay.protocol.internal.api.DaprActorsProtos.ListActorRemindersResponse;
import dev.inlay.protocol.internal.api.DaprActorsProtos.NamedActorReminder;
import dev.inlay.protocol.internal.api.DaprActorsProtos.RegisterActorReminderRequest;
import dev.inlay.protocol.internal.api.DaprActorsProtos.RegisterActorTimerRequest;
import dev.inlay.protocol.internal.api.DaprActorsProtos.TransactionalActorStateOperation;
import dev.inlay.protocol.internal.api.DaprActorsProtos.UnregisterActorReminderRequest;
import dev.inlay.protocol.internal.api.DaprActorsProtos.UnregisterActorRemindersByTypeRequest;
import dev.inlay.protocol.internal.api.DaprActorsProtos.UnregisterActorRemindersByTypeResponse;
import dev.inlay.protocol.internal.api.DaprActorsProtos.UnregisterActorTimerRequest;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.ActiveActorsCount;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.ActorRuntime;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.GetMetadataResponse;
import dev.inlay.state.StateValue;
import io.grpc.Metadata;
import io.grpc.ServerCallHandler;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The methods for actors. */
final class ActorMethods implements GrpcBlock {

    private static final List<Metadata.Key<String>> TURN_KEYS = List.of(
            Metadata.Key.of("Dapr-Actor-Activation-Id", Metadata.ASCII_STRING_MARSHALLER),
            Metadata.Key.of("Inlay-Actor-Turn", Metadata.ASCII_STRING_MARSHALLER));

    private final RawActorClient actors;
    private final ActorRegistry registry;
    private final MetadataClient metadata;
    private final Set<ActorStream> streams = ConcurrentHashMap.newKeySet();

    ActorMethods(ApiBackend backend) {
        this.actors = backend.client(RawActorClient.class);
        this.registry = backend.client(ActorRegistry.class);
        this.metadata = backend.metadata();
    }

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        // The actors have been deactivated by then, and the application would keep its stream open.
        methods.beforeStop(() -> streams.forEach(ActorStream::stop));
        ApiGroup group = new ApiGroup("actors", "v1.0");
        Empty empty = Empty.getDefaultInstance();
        methods.add(
                        group,
                        DaprGrpc.getInvokeActorMethod(),
                        inTurn(origin -> handlers.of(request -> invoke(request, origin))))
                .add(
                        group,
                        DaprGrpc.getGetActorStateMethod(),
                        inTurn(origin -> handlers.of(
                                request -> getState(request, origin), GetActorStateResponse.getDefaultInstance())))
                .add(
                        group,
                        DaprGrpc.getExecuteActorStateTransactionMethod(),
                        inTurn(origin -> handlers.of(request -> changeState(request, origin), empty)))
                .add(group, DaprGrpc.getRegisterActorTimerMethod(), handlers.of(this::createTimer, empty))
                .add(group, DaprGrpc.getUnregisterActorTimerMethod(), handlers.of(this::deleteTimer, empty))
                .add(group, DaprGrpc.getRegisterActorReminderMethod(), handlers.of(this::createReminder, empty))
                .add(group, DaprGrpc.getUnregisterActorReminderMethod(), handlers.of(this::deleteReminder, empty))
                .add(
                        group,
                        DaprGrpc.getUnregisterActorRemindersByTypeMethod(),
                        handlers.of(this::deleteReminders, UnregisterActorRemindersByTypeResponse.getDefaultInstance()))
                .add(group, DaprGrpc.getListActorRemindersMethod(), handlers.of(this::listReminders))
                .add(group, DaprGrpc.getGetActorReminderMethod(), handlers.of(this::getReminder))
                .add(
                        new ApiGroup("actors", "v1.0-alpha1"),
                        DaprGrpc.getSubscribeActorEventsAlpha1Method(),
                        ActorStream.handler(registry, this::canHostByStream, streams));
    }

    /** A handler that gets the metadata by which a call names the turn that it comes from. */
    private static <Q, A> ServerCallHandler<Q, A> inTurn(Function<MessageHeaders, ServerCallHandler<Q, A>> handler) {
        return (call, metadata) -> {
            MessageHeaders.Builder origin = MessageHeaders.builder();
            for (Metadata.Key<String> key : TURN_KEYS) {
                String value = metadata.get(key);
                if (value != null) {
                    origin.set(key.originalName(), value);
                }
            }
            return handler.apply(origin.build()).startCall(call, metadata);
        };
    }

    private boolean canHostByStream() {
        RuntimeMetadata.AppConnection application = metadata.get().app();
        return application == null
                || application.port() == 0
                || application.protocol().startsWith("grpc");
    }

    private Mono<InvokeActorResponse> invoke(InvokeActorRequest request, MessageHeaders origin) {
        MessageHeaders.Builder headers = origin.toBuilder();
        request.getMetadataMap().forEach(headers::set);
        headers.set("Dapr-API-Call", "true");
        InvokeRequest call = new InvokeRequest("", "PUT", "", "", headers.build(), MessageBody.empty())
                .withPlainMethod(request.getMethod())
                .withBody(MessageBody.of(request.getData().toByteArray()));
        return actors.invoke(new ActorKey(request.getActorType(), request.getActorId()), call)
                .flatMap(response -> response.body().toBytes(Integer.MAX_VALUE).defaultIfEmpty(new byte[0]))
                .map(body -> InvokeActorResponse.newBuilder()
                        .setData(UnsafeByteOperations.unsafeWrap(body))
                        .build())
                .onErrorMap(ActorMethods::withoutDetour);
    }

    /** An error from the actor, as the instance where it is describes it: the same as for an actor in this instance. */
    private static Throwable withoutDetour(Throwable error) {
        return error.getCause() instanceof PeerException remote && !remote.isConnectionFault()
                ? GoStatus.of(remote).asRuntimeException()
                : error;
    }

    private Mono<GetActorStateResponse> getState(GetActorStateRequest request, MessageHeaders origin) {
        return actors.getState(new ActorKey(request.getActorType(), request.getActorId()), request.getKey(), origin)
                .map(stored -> GetActorStateResponse.newBuilder()
                        .setData(UnsafeByteOperations.unsafeWrap(stored.value().bytes()))
                        .putAllMetadata(StateMessages.metadata(stored))
                        .build());
    }

    private Mono<Empty> changeState(ExecuteActorStateTransactionRequest request, MessageHeaders origin) {
        return actors.changeState(
                        new ActorKey(request.getActorType(), request.getActorId()),
                        request.getOperationsList().stream()
                                .map(ActorMethods::change)
                                .toList(),
                        origin)
                .then(Mono.empty());
    }

    private static StateChange change(TransactionalActorStateOperation operation) {
        return switch (operation.getOperationType()) {
            case "upsert" ->
                new StateChange(
                        operation.getKey(),
                        StateValue.raw(operation.getValue().getValue().toByteArray()),
                        operation.getMetadataMap());
            case "delete" -> new StateChange(operation.getKey(), null, Map.of());
            default -> throw InlayException.of(StateError.UNKNOWN_OPERATION, operation.getOperationType());
        };
    }

    private Mono<Empty> createTimer(RegisterActorTimerRequest request) {
        return actors.createTimer(
                        new ActorKey(request.getActorType(), request.getActorId()),
                        new ActorTimer(
                                request.getName(),
                                request.getDueTime(),
                                request.getPeriod(),
                                request.getTtl(),
                                request.getCallback(),
                                data(request.getData())))
                .then(Mono.empty());
    }

    /** As in Dapr, bytes become a JSON string in Base64. */
    private static JobData data(ByteString bytes) {
        return bytes.isEmpty()
                ? JobData.NONE
                : ReminderData.ofJson(JsonCodec.standard().encode(bytes.toByteArray()));
    }

    private Mono<Empty> deleteTimer(UnregisterActorTimerRequest request) {
        return actors.deleteTimer(new ActorKey(request.getActorType(), request.getActorId()), request.getName())
                .then(Mono.empty());
    }

    private Mono<Empty> createReminder(RegisterActorReminderRequest request) {
        ReminderSchedule schedule;
        try {
            schedule = ReminderSchedule.ofPeriod(request.getPeriod());
        } catch (IllegalArgumentException e) {
            return Mono.error(InlayException.of(ActorError.REMINDER_CREATE, ErrorMessages.of(e)));
        }
        JobSpec reminder = new JobSpec(
                new JobKey(JobTarget.actor(request.getActorType(), request.getActorId()), request.getName()),
                schedule.schedule(),
                nullIfEmpty(request.getDueTime()),
                nullIfEmpty(request.getTtl()),
                schedule.repeats(),
                data(request.getData()),
                request.hasFailurePolicy() ? FailurePolicyMessages.policy(request.getFailurePolicy()) : null);
        boolean overwrite = !request.hasOverwrite() || request.getOverwrite();
        return actors.createReminder(reminder, overwrite).then(Mono.empty());
    }

    private static @Nullable String nullIfEmpty(String text) {
        return text.isEmpty() ? null : text;
    }

    private Mono<Empty> deleteReminder(UnregisterActorReminderRequest request) {
        return actors.deleteReminder(new ActorKey(request.getActorType(), request.getActorId()), request.getName())
                .then(Mono.empty());
    }

    private Mono<UnregisterActorRemindersByTypeResponse> deleteReminders(
            UnregisterActorRemindersByTypeRequest request) {
        return actors.deleteReminders(new ActorKey(request.getActorType(), request.getActorId()))
                .then(Mono.empty());
    }

    private Mono<ListActorRemindersResponse> listReminders(ListActorRemindersRequest request) {
        return actors.listReminders(new ActorKey(request.getActorType(), request.getActorId()))
                .map(reminder -> NamedActorReminder.newBuilder()
                        .setName(reminder.key().name())
                        .setReminder(message(reminder))
                        .build())
                .as(reminders -> BulkLimits.collect(reminders, NamedActorReminder::getSerializedSize))
                .map(reminders -> ListActorRemindersResponse.newBuilder()
                        .addAllReminders(reminders)
                        .build());
    }

    private static ActorReminder.Builder message(JobSpec reminder) {
        JobTarget.Actor target = (JobTarget.Actor) reminder.key().target();
        ActorReminder.Builder message =
                ActorReminder.newBuilder().setActorType(target.type()).setActorId(target.id());
        if (reminder.dueTime() != null) {
            message.setDueTime(reminder.dueTime());
        }
        String period = ReminderSchedule.periodOf(reminder);
        if (period != null) {
            message.setPeriod(period);
        }
        if (reminder.ttl() != null) {
            message.setTtl(reminder.ttl());
        }
        if (!ReminderData.isEmpty(reminder.data())) {
            message.setData(Any.newBuilder()
                    .setTypeUrl(reminder.data().type())
                    .setValue(UnsafeByteOperations.unsafeWrap(reminder.data().value())));
        }
        return message;
    }

    /** The response has the same fields as the reminders in a list. */
    private Mono<GetActorReminderResponse> getReminder(GetActorReminderRequest request) {
        return actors.getReminder(new ActorKey(request.getActorType(), request.getActorId()), request.getName())
                .map(ActorMethods::message)
                .map(reminder -> {
                    GetActorReminderResponse.Builder response = GetActorReminderResponse.newBuilder()
                            .setActorType(reminder.getActorType())
                            .setActorId(reminder.getActorId());
                    if (reminder.hasDueTime()) {
                        response.setDueTime(reminder.getDueTime());
                    }
                    if (reminder.hasPeriod()) {
                        response.setPeriod(reminder.getPeriod());
                    }
                    if (reminder.hasTtl()) {
                        response.setTtl(reminder.getTtl());
                    }
                    if (reminder.hasData()) {
                        response.setData(reminder.getData());
                    }
                    return response.build();
                });
    }

    @Override
    public void addMetadata(GetMetadataResponse.Builder response) {
        ActorRuntimeStatus status = actors.status();
        ActorRuntime.Builder runtime = ActorRuntime.newBuilder()
                .setRuntimeStatus(
                        ActorRuntime.ActorRuntimeStatus.valueOf(status.phase().name()))
                .setHostReady(status.isHostReady())
                .setPlacement(status.placement());
        status.activeActors()
                .forEach((type, count) -> runtime.addActiveActors(
                        ActiveActorsCount.newBuilder().setType(type).setCount(count)));
        response.setActorRuntime(runtime);
    }
}
