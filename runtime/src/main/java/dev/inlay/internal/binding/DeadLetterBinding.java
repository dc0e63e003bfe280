package dev.inlay.internal.binding;

import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.BindingRequest;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.support.ErrorMessages;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The output binding that gets the events of an input binding which the application does not accept.
 *
 * @param source the name of the input binding
 * @param target the name of the output binding
 */
record DeadLetterBinding(String source, String target, RawBindingClient outputs) {

    static final String FIELD = "deadLetterBinding";

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterBinding.class);

    private static final String SOURCE = "deadLetterSourceBinding";

    /** Without it, the sender of an event could choose the topic, file or recipient of the output binding. */
    private static final String PREFIX = "deadLetter.";

    /** Null if the manifest names none. */
    static @Nullable DeadLetterBinding of(ComponentContext input, RawBindingClient outputs) {
        String target = input.metadata().find(FIELD);
        if (target == null) {
            return null;
        }
        if (target.equals(input.name())) {
            LOG.warn("The {} of binding {} has no effect (expected: the name of another binding)", FIELD, target);
            return null;
        }
        return new DeadLetterBinding(input.name(), target, outputs);
    }

    /** Fails unless the output binding has the event, so that the input binding does not acknowledge it. */
    Mono<Void> add(BindingEvent event, Throwable rejection) {
        Map<String, String> metadata = new HashMap<>();
        event.metadata().forEach((name, value) -> metadata.put(PREFIX + name, value));
        metadata.put(SOURCE, source);
        metadata.put(DeadLetterMetadata.REASON, DeadLetterMetadata.reason(ErrorMessages.of(rejection)));
        return DataOrigin.VERBATIM
                .mark(outputs.invoke(target, new BindingRequest("create", event.data(), metadata)))
                .doOnSuccess(response -> LOG.warn("An event of binding {} went to its {} {}", source, FIELD, target))
                .doOnError(error -> LOG.error(
                        "An event of binding {} did not reach its {}: {}", source, FIELD, ErrorMessages.of(error)))
                .then();
    }
}
