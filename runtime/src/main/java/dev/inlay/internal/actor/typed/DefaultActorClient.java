package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.BlockingActorClient;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.call.AdmittedCall;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.internal.time.CallerContext;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Converts between values and the bytes of a {@link RawActorClient}. */
final class DefaultActorClient implements ActorClient {

    private static final MessageHeaders JSON = MessageHeaders.of("content-type", "application/json");

    /** Marks errors of actors that are written with Dapr's SDK for .NET; their status is 200. */
    private static final String ERROR_HEADER = "X-DaprErrorResponseHeader";

    private final RawActorClient raw;
    private final JsonCodec codec;
    private final ActorFailures failures;
    private final BlockingActorClient blocking = new Blocking();
    private final Map<Class<?>, ActorInterface> interfaces;
    private final MessageHeaders fixedHeaders;

    DefaultActorClient(RawActorClient raw, JsonCodec codec) {
        this(raw, codec, new ConcurrentHashMap<>(), JSON);
        CallerContext.load();
    }

    private DefaultActorClient(
            RawActorClient raw,
            JsonCodec codec,
            Map<Class<?>, ActorInterface> interfaces,
            MessageHeaders fixedHeaders) {
        this.interfaces = interfaces;
        this.fixedHeaders = fixedHeaders;
        this.raw = raw;
        this.codec = codec;
        this.failures = new ActorFailures(codec);
    }

    @Override
    public <T> T proxy(Class<T> type, String id) {
        ActorInterface methods = methods(type);
        return methods.proxy(type, new ActorKey(methods.actorType(), id), this);
    }

    @Override
    public <T> T proxy(Class<T> type, ActorKey actor) {
        return methods(type).proxy(type, actor, this);
    }

    private ActorInterface methods(Class<?> type) {
        ActorInterface known = interfaces.get(type);
        return known == null ? interfaces.computeIfAbsent(type, ActorInterface::of) : known;
    }

    @Override
    public <T> Mono<T> invoke(ActorKey actor, String method, @Nullable Object argument, TypeRef<T> type) {
        Object[] arguments = argument == null ? new Object[0] : new Object[] {argument};
        return call(actor, method, arguments, List.of(Object.class), type.type());
    }

    /** Calls a method with any number of arguments, whose declared types are the parameters. */
    <T> Mono<T> call(ActorKey actor, String method, @Nullable Object[] arguments, List<Type> parameters, Type type) {
        Mono<T> call = Mono.deferContextual(context -> {
            MessageBody body = MessageBody.of(Arguments.write(arguments, parameters, codec));
            MessageHeaders headers = CallContext.addChain(fixedHeaders, context);
            return raw.invoke(actor, new InvokeRequest("", "PUT", "", "", headers, body).withPlainMethod(method))
                    .onErrorMap(error -> failures.of(actor, method, error))
                    .flatMap(response -> read(actor, method, response, type));
        });
        return ApplicationCode.deliver(call.contextWrite(CallerContext::capture));
    }

    private <T> Mono<T> read(ActorKey actor, String method, InvokeResponse response, Type type) {
        boolean isError = response.headers().contains(ERROR_HEADER);
        if (type == Void.class && !isError) {
            response.body().release();
            return Mono.empty();
        }
        return response.body().toBytes(Integer.MAX_VALUE).flatMap(body -> {
            if (isError) {
                return Mono.error(failures.of(actor, method, body, null));
            }
            try {
                return Mono.justOrEmpty(Results.<T>read(body, response.headers(), type, codec));
            } catch (CodecException e) {
                return Mono.error(new CodecException(
                        "the result of the method " + method + " of the actor " + actor + " cannot be read as "
                                + type.getTypeName() + ": " + e.getMessage(),
                        e));
            }
        });
    }

    @Override
    public ActorClient ofApplication(String appId) {
        if (appId.isBlank()) {
            throw new IllegalArgumentException(
                    "the app id is empty (expected: that of an application that hosts actors)");
        }
        return new DefaultActorClient(
                raw,
                codec,
                interfaces,
                JSON.toBuilder().set(APP_ID_HEADER, appId).build());
    }

    @Override
    public BlockingActorClient blocking() {
        return blocking;
    }

    static <T> @Nullable T await(ActorKey actor, Mono<T> call) {
        return BlockingCalls.await(
                AdmittedCall.awaitingActor(call), "a call of the actor " + actor, "methods that return a Mono");
    }

    private final class Blocking implements BlockingActorClient {
        @Override
        public <T> @Nullable T invoke(ActorKey actor, String method, @Nullable Object argument, TypeRef<T> type) {
            return await(actor, DefaultActorClient.this.invoke(actor, method, argument, type));
        }
    }
}
