package dev.inlay.spring.internal.binding;

import dev.inlay.binding.Binding;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.binding.BindingRegistry;
import dev.inlay.internal.contract.ContractReader;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.Declaration;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.json.GuardedCodec;
import dev.inlay.internal.support.BindingData;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.spring.internal.call.BeanInvoker;
import dev.inlay.spring.internal.method.BeanMethod;
import dev.inlay.spring.internal.method.InvalidBeanMethodException;
import dev.inlay.spring.internal.topic.DataValidation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import reactor.core.publisher.Mono;

/** Calls a method with {@link Binding @Binding} with the data and the metadata of an event. */
final class BindingMethod implements BindingRegistry.Handler {

    private static final Logger LOG = LoggerFactory.getLogger(BindingMethod.class);

    private final String binding;
    private final BeanMethod method;
    private final BeanInvoker invoker;
    private final JsonCodec json;
    private final DataValidation validation;

    /** Bytes if there is no parameter for the data, so that they are not converted. */
    private final Type dataType;

    private final Contracts contracts;
    private final ContractReader reader;

    /** @throws InvalidBeanMethodException if a parameter is for nothing that an event has */
    BindingMethod(String binding, BeanMethod method, BeanFactory beans, Contracts contracts) {
        List<Type> forData = method.parameters().stream()
                .filter(type -> type != MessageHeaders.class)
                .toList();
        if (forData.size() > 1) {
            throw new InvalidBeanMethodException(
                    method,
                    Binding.class,
                    "has " + forData.size()
                            + " parameters for the data (expected: at most one, and one of type MessageHeaders if you"
                            + " need it)");
        }
        this.binding = binding;
        this.method = method;
        this.invoker = method.invoker(BeanInvoker.class);
        this.json = new GuardedCodec(beans.getBean(JsonCodec.class));
        this.validation = DataValidation.of(beans, method);
        this.dataType = forData.isEmpty() ? byte[].class : forData.get(0);
        this.contracts = contracts;
        Declaration declaration = Declaration.of(WorkKind.LISTENER, "binding " + binding);
        boolean isConverted = dataType != byte[].class && dataType != String.class;
        this.reader = contracts.declare(isConverted ? declaration.withValue(dataType) : declaration, json);
    }

    @Override
    public Mono<Void> handle(byte[] data, MessageHeaders metadata) {
        Mono<Void> call = Mono.defer(() -> call(data, read(data), metadata));
        return (reader.readsAllValues() ? call : check(data).then(call))
                .onErrorResume(
                        DropEventException.class,
                        dropped -> Mono.fromRunnable(() -> LOG.warn(
                                "An event of binding {} is not delivered again: {}",
                                binding,
                                ErrorMessages.of(dropped))));
    }

    /** A field that this code lacks is no reason to wait, because many bindings would stop until the deployment ends. */
    private Mono<Void> check(byte[] data) {
        return contracts
                .whenCurrent(List.of())
                .then(Mono.<Void>fromRunnable(() -> reader.checkKnownFieldsNow(data)))
                .onErrorMap(
                        NotUnderstoodException.class,
                        misfit ->
                                misfit.isUnderstoodByPeer() ? new HandBackException(ErrorMessages.of(misfit)) : misfit);
    }

    private @Nullable Object read(byte[] data) {
        try {
            Object value = BindingData.decode(data, dataType, json);
            if (value == null && dataType instanceof Class<?> type && type.isPrimitive()) {
                throw new UndeliverableException("it has no data");
            }
            return value;
        } catch (CodecException unreadable) {
            // The message of a parser quotes the payload.
            throw new UndeliverableException("its data cannot be read as " + dataType.getTypeName()
                    + " (cure: a parameter of type String or byte[])");
        }
    }

    /** An event of a binding has no id, so it is known by its data. */
    private Mono<Void> call(byte[] data, @Nullable Object value, MessageHeaders metadata) {
        return validation
                .check(value)
                .onErrorMap(DropEventException.class, invalid -> new UndeliverableException(ErrorMessages.of(invalid)))
                .then(Mono.defer(() -> invoker.deliver(
                        () -> UUID.nameUUIDFromBytes(data).toString(),
                        Map.of(),
                        method.parameters().stream()
                                .map(type -> type == MessageHeaders.class ? metadata : value)
                                .toArray())))
                .onErrorMap(
                        error -> value == null && isNullCheck(error),
                        error -> new UndeliverableException(
                                "it has no data, and its method has failed (cure: handle null): "
                                        + ErrorMessages.of(error)));
    }

    /** An empty message would hold up those behind it for ever at a method that does not expect one. */
    private static boolean isNullCheck(Throwable error) {
        Throwable cause = ErrorMessages.rootCause(error);
        return cause instanceof NullPointerException || cause instanceof IllegalArgumentException;
    }
}
