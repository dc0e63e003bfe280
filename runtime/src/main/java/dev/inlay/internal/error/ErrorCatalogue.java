package dev.inlay.internal.error;

import dev.inlay.error.ActorError;
import dev.inlay.error.BindingError;
import dev.inlay.error.CommonError;
import dev.inlay.error.ConfigurationError;
import dev.inlay.error.ConversationError;
import dev.inlay.error.CryptoError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.InvokeError;
import dev.inlay.error.JobError;
import dev.inlay.error.LockError;
import dev.inlay.error.PubsubError;
import dev.inlay.error.SecretError;
import dev.inlay.error.StateError;
import dev.inlay.error.WorkflowError;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** All errors that the runtime returns to callers. */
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
