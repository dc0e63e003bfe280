package dev.inlay.spring.internal.topic;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.event.TypedData;
import dev.inlay.pubsub.EventHandler;
import dev.inlay.spring.internal.method.BeanMethod;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/** Adds Bean Validation to the handlers of methods that ask for it. */
record EventValidation(BeanFactory beans) {

    private static final Logger LOG = LoggerFactory.getLogger(EventValidation.class);

    /** The same handler if there is nothing to validate, or no validator. */
    EventHandler addTo(EventHandler handler, BeanMethod method, boolean isEndpoint, boolean isBulk) {
        ValidatedParameter parameter = ValidatedParameter.of(method, isEndpoint);
        if (parameter == null) {
            return handler;
        }
        EventValidator validator = validator(method, parameter);
        if (validator == null) {
            return handler;
        }
        return isEndpoint
                ? new OfEndpoint(handler, method, validator, parameter, beans.getBean(JsonCodec.class))
                : new OfMethod(handler, method, validator, !isBulk && !parameter.isCloudEvent());
    }

    /** Null, and a warning, if the application has no validator. */
    @Nullable EventValidator validator(BeanMethod method, ValidatedParameter parameter) {
        boolean hasApi = ClassUtils.isPresent("jakarta.validation.Validator", EventValidation.class.getClassLoader());
        EventValidator validator = hasApi ? EventValidator.of(beans, method, parameter) : null;
        if (validator == null) {
            LOG.warn(
                    "The events of {} are not validated: there is no primary bean of type jakarta.validation.Validator"
                            + " (cure: add spring-boot-starter-validation)",
                    method);
        }
        return validator;
    }

    private record OfMethod(EventHandler handler, BeanMethod method, EventValidator validator, boolean takesData)
            implements EventHandler {

        @Override
        public Type dataType() {
            return handler.dataType();
        }

        @Override
        public Mono<List<String>> validate(List<Received> events) {
            return method.onBlockingThread(() -> events.stream()
                    .map(each -> validator.reason(each.event().data(), takesData))
                    .toList());
        }

        @Override
        public Mono<Void> handle(List<Received> events) {
            return handler.handle(events);
        }
    }

    /**
     * The web framework validates a body, after filters that may change it, and error handlers choose any status. So the data are
     * validated here only to explain a failure. It does not look into a CloudEvent, whose data are validated first.
     */
    private record OfEndpoint(
            EventHandler handler,
            BeanMethod method,
            EventValidator validator,
            ValidatedParameter parameter,
            JsonCodec json)
            implements EventHandler {

        @Override
        public Type dataType() {
            return handler.dataType();
        }

        @Override
        public Mono<Void> handle(List<Received> events) {
            Mono<Void> check = method.onBlockingThread(
                            () -> reason(events.get(0).event().data()))
                    // The endpoint may have a converter for them.
                    .onErrorComplete(CodecException.class)
                    .filter(reason -> !reason.isEmpty())
                    .flatMap(reason -> Mono.error(new UndeliverableException(reason)));
            Mono<Void> call = Mono.defer(() -> handler.handle(events));
            return parameter.isCloudEvent()
                    ? check.then(call)
                    : call.onErrorResume(error -> check.then(Mono.error(error)));
        }

        private String reason(@Nullable Object received) {
            Object data = received instanceof TypedData typed ? typed.bytes() : received;
            ResolvableType type = parameter.type();
            boolean isWrapped = parameter.isCloudEvent() || Publisher.class.isAssignableFrom(type.toClass());
            ResolvableType target = isWrapped ? type.getGeneric() : type;
            if (!(data instanceof byte[] bytes)
                    || target.toClass().isInstance(bytes)
                    || target.toClass() == String.class) {
                return "";
            }
            return validator.reason(bytes.length == 0 ? null : json.decode(bytes, target.getType()), !isWrapped);
        }
    }
}
