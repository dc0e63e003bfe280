package dev.inlay.error;

import dev.inlay.annotation.InternalApi;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** All errors that the runtime returns to callers. */
@InternalApi
public final class ErrorCatalogue {

    /** One entry for each building block. */
    private static final List<ErrorCode[]> BLOCKS = List.of(
            StateError.values(),
            InvokeError.values(),
            SecretError.values(),
            PubsubError.values(),
            BindingError.values(),
            ConfigurationError.values(),
            LockError.values(),
            CryptoError.values(),
            ActorError.values(),
            JobError.values(),
            WorkflowError.values(),
            ConversationError.values(),
            CommonError.values());

    private ErrorCatalogue() {}

    public static Stream<ErrorCode> all() {
        return BLOCKS.stream().flatMap(Arrays::stream);
    }
}
