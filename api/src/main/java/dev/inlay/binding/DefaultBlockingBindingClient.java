package dev.inlay.binding;

import dev.inlay.internal.support.BlockingCalls;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Waits for the results of a {@link BindingClient}. */
record DefaultBlockingBindingClient(BindingClient client) implements BlockingBindingClient {

    @Override
    public BindingResult invoke(String binding, String operation, @Nullable Object data, Map<String, String> metadata) {
        return Objects.requireNonNull(BlockingCalls.await(
                client.invoke(binding, operation, data, metadata), "a call of a binding", "BindingClient"));
    }
}
