package dev.inlay.spring.internal.topic;

import dev.inlay.internal.call.ContextText;
import dev.inlay.internal.call.CrashLoopException;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.FatalErrorException;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.pubsub.EventHandler;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.internal.call.BeanInvoker;
import dev.inlay.spring.internal.method.BeanMethod;
import dev.inlay.spring.internal.method.InvalidBeanMethodException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls a method with {@link Topic @Topic} with the parts of events that its parameters are for. */
final class TopicMethod implements EventHandler {

    private final BeanMethod method;
    private final Topic topic;
    private final BeanInvoker invoker;

    /** One for each parameter. */
    private final List<Function<List<Received>, @Nullable Object>> arguments = new ArrayList<>();

    /** Without a parameter for the data, they are not converted. */
    private Type dataType = byte[].class;

    /** @throws InvalidBeanMethodException if a parameter is for nothing that an event has */
    TopicMethod(BeanMethod method, Topic topic) {
        this.method = method;
        this.topic = topic;
        this.invoker = method.invoker(BeanInvoker.class);
        int ofEvents = 0;
        for (int i = 0; i < method.parameters().size(); i++) {
            ResolvableType type = ResolvableType.forMethodParameter(method.method(), i);
            if (type.resolve() == MessageHeaders.class && topic.maxEvents() == 1) {
                arguments.add(events -> events.get(0).headers());
            } else {
                arguments.add(topic.maxEvents() == 1 ? ofOne(type) : ofSeveral(type));
                ofEvents++;
            }
        }
        if (ofEvents > 1) {
            throw invalid("has " + ofEvents + " parameters for the event (expected: one for its data or a CloudEvent,"
                    + " and one of type MessageHeaders if you need it)");
        }
    }

    private InvalidBeanMethodException invalid(String problem) {
        return new InvalidBeanMethodException(method, Topic.class, problem);
    }

    private Function<List<Received>, @Nullable Object> ofOne(ResolvableType type) {
        Function<Received, @Nullable Object> argument = argument(type);
        return events -> argument.apply(events.get(0));
    }

    private Function<List<Received>, @Nullable Object> ofSeveral(ResolvableType type) {
        Function<Received, @Nullable Object> argument = argument(type.getGeneric());
        if (type.resolve() == List.class) {
            return events -> events.stream().map(argument).toList();
        } else if (type.resolve() == Flux.class) {
            return events -> Flux.fromIterable(events).mapNotNull(argument);
        }
        throw invalid("has a parameter of type " + type + " and maxEvents = " + topic.maxEvents()
                + " (expected: a List or a Flux, or maxEvents = 1)");
    }

    private Function<Received, @Nullable Object> argument(ResolvableType type) {
        if (type.resolve() == CloudEvent.class) {
            dataType = type.hasGenerics() ? type.getGeneric().getType() : Object.class;
            return Received::event;
        }
        dataType = type.getType();
        return received -> received.event().data();
    }

    @Override
    public Type dataType() {
        return dataType;
    }

    @Override
    public Mono<Void> handle(List<Received> events) {
        return Mono.defer(() -> events.size() == 1 ? call(events, contextOf(events.get(0))) : callByContext(events));
    }

    /** A call has one context, so a batch is divided where that changes. A part that fails or is dropped must not take later ones along unseen. */
    private Mono<Void> callByContext(List<Received> events) {
        return Flux.fromIterable(events)
                .map(event -> Map.entry(event, Optional.ofNullable(contextOf(event))))
                .bufferUntilChanged(Map.Entry::getValue)
                .concatMapDelayError(part -> call(
                                part.stream().map(Map.Entry::getKey).toList(),
                                part.get(0).getValue().orElse(null))
                        .cast(DropEventException.class)
                        .onErrorResume(DropEventException.class, Mono::just))
                .reduce((first, later) -> first)
                .flatMap(Mono::error);
    }

    /** Null if it is malformed. */
    private @Nullable Map<String, String> contextOf(Received received) {
        try {
            return received.event().extensions().get(ContextText.ATTRIBUTE) instanceof String text
                    ? invoker.readForeignContext(text)
                    : Map.of();
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private Mono<Void> call(List<Received> events, @Nullable Map<String, String> context) {
        CloudEvent<?> first = events.get(0).event();

        if (context == null) {
            return Mono.error(new DropEventException("its attribute " + ContextText.ATTRIBUTE
                    + " is malformed (expected: name=value&name=value, URL-encoded)"));
        }
        return invoker.deliver(
                        () -> first.source() + "/" + first.id(),
                        context,
                        arguments.stream().map(each -> each.apply(events)).toArray())
                .onErrorMap(this::isDropped, error -> new DropEventException(ErrorMessages.of(error), error));
    }

    private boolean isDropped(Throwable error) {
        return !(error instanceof CrashLoopException || error instanceof HandBackException)
                && Arrays.stream(topic.dropOn()).anyMatch(type -> type.isInstance(FatalErrorException.unwrap(error)));
    }
}
