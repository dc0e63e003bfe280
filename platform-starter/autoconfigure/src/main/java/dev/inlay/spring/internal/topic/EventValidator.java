package dev.inlay.spring.internal.topic;

import dev.inlay.spring.internal.method.BeanMethod;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.Validator;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** Validates the data of events. The only class that needs Bean Validation on the class path. Its methods may block. */
final class EventValidator {

    private static final int MAX_NAMED = 10;

    private final Validator validator;
    private final BeanMethod method;
    private final ValidatedParameter parameter;
    private final Class<?>[] groups;

    private EventValidator(Validator validator, BeanMethod method, ValidatedParameter parameter) {
        this.validator = validator;
        this.method = method;
        this.parameter = parameter;
        this.groups = parameter.groups().toArray(Class<?>[]::new);
    }

    /** Null if the application has no validator. */
    static @Nullable EventValidator of(BeanFactory beans, BeanMethod method, ValidatedParameter parameter) {
        Validator validator = beans.getBeanProvider(Validator.class).getIfUnique();
        return validator == null ? null : new EventValidator(validator, method, parameter);
    }

    /**
     * Why data are invalid; empty if they are not. It names fields and constraints only, since messages can quote values.
     *
     * @param isArgument whether the data are what the method is called with, and not a part of it
     */
    String reason(@Nullable Object data, boolean isArgument) {
        SortedSet<String> violations = new TreeSet<>();
        if (parameter.isCascaded() && data == null && !parameter.parameter().isOptional()) {
            violations.add("data: @NotNull");
        } else if (parameter.isCascaded()) {
            cascade("data", data, violations);
        }
        if (isArgument && parameter.hasMethodValidation()) {
            checkArgument(data, violations);
        }
        String named = violations.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
        return violations.isEmpty() ? "" : "it is invalid: " + named + (violations.size() > MAX_NAMED ? ", ..." : "");
    }

    private void cascade(String path, @Nullable Object value, SortedSet<String> violations) {
        if (value == null || violations.size() > MAX_NAMED) {
            return;
        }
        if (value instanceof Collection<?> elements) {
            int index = 0;
            for (Object element : elements) {
                cascade(path + "[" + index++ + "]", element, violations);
            }
        } else if (value instanceof Object[] elements) {
            cascade(path, Arrays.asList(elements), violations);
        } else if (value instanceof Map<?, ?> map) {
            map.values().forEach(element -> cascade(path + "[]", element, violations));
        } else if (value instanceof Optional<?> optional) {
            cascade(path, optional.orElse(null), violations);
        } else {
            validator.validate(value, groups).forEach(violation -> violations.add(describe(path, violation)));
        }
    }

    /** What the bean's proxy would reject with an exception, which would be retried. */
    private void checkArgument(@Nullable Object data, SortedSet<String> violations) {
        int index = parameter.parameter().getParameterIndex();
        @Nullable Object[] arguments = new Object[method.method().getParameterCount()];
        arguments[index] = data;
        for (ConstraintViolation<?> violation :
                validator.forExecutables().validateParameters(method.bean(), method.method(), arguments, groups)) {
            for (Path.Node node : violation.getPropertyPath()) {
                if (node.getKind() == ElementKind.PARAMETER
                        && node.as(Path.ParameterNode.class).getParameterIndex() == index) {
                    violations.add(describe("data", violation));
                }
            }
        }
    }

    /** Without the keys of maps, which are data. */
    private static String describe(String root, ConstraintViolation<?> violation) {
        StringBuilder path = new StringBuilder(root);
        for (Path.Node node : violation.getPropertyPath()) {
            if (node.isInIterable()) {
                path.append('[')
                        .append(node.getIndex() == null ? "" : node.getIndex())
                        .append(']');
            }
            if (node.getKind() == ElementKind.PROPERTY) {
                path.append('.').append(node.getName());
            }
        }
        return path + ": @"
                + violation
                        .getConstraintDescriptor()
                        .getAnnotation()
                        .annotationType()
                        .getSimpleName();
    }
}
