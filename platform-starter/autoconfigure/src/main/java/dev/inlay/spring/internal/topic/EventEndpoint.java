package dev.inlay.spring.internal.topic;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.event.EventHeaders;
import dev.inlay.internal.pubsub.SubscriberResponses;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.EventHandler;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.internal.method.BeanMethod;
import dev.inlay.spring.internal.method.InvalidBeanMethodException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import reactor.core.publisher.Mono;

/**
 * A method of a controller that gets events. It is called by its path, so filters and error handlers apply.
 *
 * @param body null if it takes the CloudEvent of another library, which gets the event as any application does
 * @param dataType what the web framework reads the data as; {@code Object} if that is not known
 */
record EventEndpoint(String path, @Nullable EndpointBody body, Type dataType) {

    /** By name, because applications without a web server do not have the class. */
    private static final String MAPPING = "org.springframework.web.bind.annotation.RequestMapping";

    private static final String BODY = "org.springframework.web.bind.annotation.RequestBody";

    private static final Set<String> ENTITIES =
            Set.of("org.springframework.http.HttpEntity", "org.springframework.http.RequestEntity");

    /** The web framework cannot read the data or finds them invalid, or the application asks for no retry, as one of Dapr does with 404. */
    private static final Set<Integer> FINAL_STATUSES = Set.of(400, 404, 415);

    private static final Set<Integer> SECURITY_STATUSES = Set.of(401, 403);

    private static final String SECURITY_CURE =
            " (cure: with Spring Security, remove @PostMapping from the method, or permit"
                    + " its path without authentication and CSRF token)";

    /** A response has a status at most; a larger one means success. */
    private static final int MAX_RESPONSE = 1 << 20;

    /**
     * The endpoint of this method; null if it is an ordinary method.
     *
     * @param basePath of all endpoints, with or without slashes at its ends
     */
    static @Nullable EventEndpoint of(BeanMethod method, String basePath) {
        MergedAnnotation<?> mapping = mapping(method.method());
        if (!mapping.isPresent()) {
            return null;
        }
        String path = ("/" + basePath + firstPath(mapping(method.method().getDeclaringClass())) + firstPath(mapping))
                .replaceAll("/+", "/");
        boolean isPost = Arrays.stream(
                        mapping.getValue("method", Object[].class).orElse(new Object[0]))
                .anyMatch(verb -> verb.toString().equals("POST"));
        if (!isPost || path.contains("{") || path.contains("*")) {
            throw new InvalidBeanMethodException(
                    method,
                    Topic.class,
                    "cannot be called at '" + path + "' (expected: @PostMapping and a path without variables)");
        }
        return new EventEndpoint(path, body(method.method(), mapping), dataType(method.method()));
    }

    private static Type dataType(Method method) {
        for (MethodParameter parameter : new AnnotatedMethod(method).getMethodParameters()) {
            ResolvableType type = ResolvableType.forMethodParameter(parameter);
            if (isWrapper(type)
                    || MergedAnnotations.from(parameter.getParameterAnnotations())
                            .isPresent(BODY)) {
                while (isWrapper(type)) {
                    type = type.getGeneric();
                }
                return type.resolve() == null
                                || Publisher.class.isAssignableFrom(type.toClass())
                                || type.toClass().getSimpleName().equals("CloudEvent")
                        ? Object.class
                        : type.getType();
            }
        }
        return Object.class;
    }

    private static boolean isWrapper(ResolvableType type) {
        Class<?> raw = type.toClass();
        return raw == CloudEvent.class || raw == Mono.class || ENTITIES.contains(raw.getName());
    }

    private static @Nullable EndpointBody body(Method method, MergedAnnotation<?> mapping) {
        boolean takesObject = false;
        for (MethodParameter parameter : new AnnotatedMethod(method).getMethodParameters()) {
            ResolvableType type = ResolvableType.forMethodParameter(parameter);
            if (type.toClass() == CloudEvent.class) {
                return new EnvelopeBody(type.getGeneric().toClass());
            } else if (type.toClass().getSimpleName().equals("CloudEvent")) {
                return null;
            } else if (ENTITIES.contains(type.toClass().getName())) {
                takesObject = isObject(type.getGeneric());
            } else if (MergedAnnotations.from(parameter.getParameterAnnotations())
                    .isPresent(BODY)) {
                takesObject = isObject(type);
            }
        }
        String[] consumes = mapping.getStringArray("consumes");
        MergedAnnotation<?> ofClass = mapping(method.getDeclaringClass());
        return new DataBody(
                List.of(consumes.length == 0 && ofClass.isPresent() ? ofClass.getStringArray("consumes") : consumes),
                takesObject);
    }

    private static boolean isObject(ResolvableType body) {
        Class<?> value = (Publisher.class.isAssignableFrom(body.toClass()) ? body.getGeneric() : body).toClass();
        return value != byte[].class && value != String.class;
    }

    private static MergedAnnotation<?> mapping(AnnotatedElement element) {
        return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).get(MAPPING);
    }

    private static String firstPath(MergedAnnotation<?> mapping) {
        String[] paths = mapping.isPresent() ? mapping.getStringArray("path") : new String[0];
        return paths.length == 0 || paths[0].isEmpty() ? "" : "/" + paths[0];
    }

    /** Calls the method by its path; null if the runtime is to do that with the whole event. */
    @Nullable EventHandler handler(AppChannel application, String appId) {
        EndpointBody writer = body;
        if (writer == null) {
            return null;
        }
        return new EventHandler() {
            @Override
            public Type dataType() {
                return writer.dataType();
            }

            @Override
            public Mono<Void> handle(List<Received> events) {
                MessageHeaders.Builder headers = withoutReserved(events.get(0).headers());
                byte[] bytes;
                try {
                    bytes = writer.write(events.get(0).event(), headers);
                } catch (CodecException unreadable) {
                    return Mono.error(new UndeliverableException(ErrorMessages.of(unreadable)));
                }
                return application
                        .invoke(new InvokeRequest(appId, "POST", path, "", headers.build(), MessageBody.of(bytes)))
                        .flatMap(EventEndpoint.this::check);
            }
        };
    }

    private static MessageHeaders.Builder withoutReserved(MessageHeaders all) {
        MessageHeaders.Builder headers = all.toBuilder();
        all.forEach((name, values) -> {
            if (EventHeaders.isReserved(name)) {
                headers.remove(name);
            }
        });
        return headers;
    }

    private Mono<Void> check(InvokeResponse response) {
        if (response.status() < 300) {
            return SubscriberResponses.read(response.body(), MAX_RESPONSE)
                    .doOnNext(EventHandler::checkResponse)
                    .then();
        }
        response.body().release();
        String message = path + " responded with status " + response.status()
                + (SECURITY_STATUSES.contains(response.status()) ? SECURITY_CURE : "");
        return Mono.error(
                FINAL_STATUSES.contains(response.status())
                        ? new UndeliverableException(message)
                        : new IllegalStateException(message));
    }
}
