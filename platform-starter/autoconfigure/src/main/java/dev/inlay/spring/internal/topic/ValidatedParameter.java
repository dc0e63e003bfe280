package dev.inlay.spring.internal.topic;

import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.spring.internal.method.BeanMethod;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.validation.annotation.Validated;

/**
 * The parameter for the event, if it asks for validation. Does not need Bean Validation on the class path.
 *
 * @param isCascaded whether the constraints of the data's class apply, as with {@code @Valid}
 * @param hasMethodValidation whether Spring checks the constraints on the parameter itself, since its class has {@code @Validated}
 */
record ValidatedParameter(
        MethodParameter parameter, List<Class<?>> groups, boolean isCascaded, boolean hasMethodValidation) {

    private static final String VALID = "jakarta.validation.Valid";
    private static final String BODY = "org.springframework.web.bind.annotation.RequestBody";

    /** Null if the method's events are not validated. */
    static @Nullable ValidatedParameter of(BeanMethod method, boolean isEndpoint) {
        MethodParameter[] parameters = new AnnotatedMethod(method.method()).getMethodParameters();
        return Arrays.stream(parameters, 0, method.parameters().size())
                .filter(each -> isEndpoint
                        ? annotations(each).isPresent(BODY)
                        : each.getParameterType() != MessageHeaders.class)
                .findFirst()
                .map(each -> of(method.method(), each))
                .filter(found -> found.isCascaded() || found.hasMethodValidation())
                .orElse(null);
    }

    private static ValidatedParameter of(Method method, MethodParameter parameter) {
        MergedAnnotations annotations = annotations(parameter);
        MergedAnnotation<Validated> own = annotations.get(Validated.class);
        Validated ofClass = AnnotatedElementUtils.findMergedAnnotation(method.getDeclaringClass(), Validated.class);
        Validated ofMethod = AnnotatedElementUtils.findMergedAnnotation(method, Validated.class);
        Validated nearest = own.isPresent() ? own.synthesize() : ofMethod != null ? ofMethod : ofClass;
        return new ValidatedParameter(
                parameter,
                nearest == null ? List.of() : List.of(nearest.value()),
                own.isPresent()
                        || annotations.isPresent(VALID)
                        || hasValid(method.getAnnotatedParameterTypes()[parameter.getParameterIndex()]),
                ofClass != null);
    }

    private static MergedAnnotations annotations(MethodParameter parameter) {
        return MergedAnnotations.from(parameter.getParameterAnnotations());
    }

    /** As in {@code List<@Valid Order>}. */
    private static boolean hasValid(AnnotatedType type) {
        return MergedAnnotations.from(type.getAnnotations()).isPresent(VALID)
                || (type instanceof AnnotatedParameterizedType generic
                        && Arrays.stream(generic.getAnnotatedActualTypeArguments())
                                .anyMatch(ValidatedParameter::hasValid));
    }

    boolean isCloudEvent() {
        return parameter.getParameterType() == CloudEvent.class;
    }

    ResolvableType type() {
        return ResolvableType.forMethodParameter(parameter);
    }
}
