package dev.inlay.binding;

import dev.inlay.binding.internal.BindingData;
import dev.inlay.binding.internal.ExactData;
import dev.inlay.codec.JsonCodec;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Converts the values of an application for the {@link RawBindingClient}. */
record DefaultBindingClient(RawBindingClient raw, JsonCodec json) implements BindingClient {

    @Override
    public Mono<BindingResult> invoke(
            String binding, String operation, @Nullable Object data, Map<String, String> metadata) {
        return Mono.defer(() -> {
                    Mono<BindingResponse> call = raw.invoke(
                            binding, new BindingRequest(operation, BindingData.encode(data, json), metadata));
                    // Text keeps its meaning in Dapr's API, because applications pass base64 as text.
                    return data instanceof CharSequence ? call : ExactData.mark(call);
                })
                .map(response -> new BindingResult(response.data(), response.metadata(), json))
                .switchIfEmpty(Mono.fromSupplier(() -> new BindingResult(new byte[0], Map.of(), json)));
    }
}
