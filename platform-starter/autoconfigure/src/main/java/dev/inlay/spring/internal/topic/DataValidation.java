package dev.inlay.spring.internal.topic;

import dev.inlay.pubsub.DropEventException;
import dev.inlay.spring.internal.method.BeanMethod;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import reactor.core.publisher.Mono;

/** Bean Validation of the data for a method that gets other events than those of topics. */
public final class DataValidation {

    private final BeanMethod method;
    private final @Nullable EventValidator validator;

    private DataValidation(BeanMethod method, @Nullable EventValidator validator) {
        this.method = method;
        this.validator = validator;
    }

    /** Accepts all data if the method does not ask for validation, or if there is no validator. */
    public static DataValidation of(BeanFactory beans, BeanMethod method) {
        ValidatedParameter parameter = ValidatedParameter.of(method, false);
        return new DataValidation(
                method, parameter == null ? null : new EventValidation(beans).validator(method, parameter));
    }

    /** Fails with a {@link DropEventException} if the data are invalid. */
    public Mono<Void> check(@Nullable Object data) {
        EventValidator present = validator;
        return present == null
                ? Mono.empty()
                : method.onBlockingThread(() -> present.reason(data, true))
                        .filter(reason -> !reason.isEmpty())
                        .flatMap(reason -> Mono.error(new DropEventException(reason)));
    }
}
