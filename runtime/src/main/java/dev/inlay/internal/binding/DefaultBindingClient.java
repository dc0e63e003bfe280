package dev.inlay.internal.binding;

import dev.inlay.binding.BindingClient;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.BindingResult;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.support.BindingData;
import dev.inlay.internal.support.CallerErrors;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Converts the values of an application for the {@link RawBindingClient}. */
record DefaultBindingClient(RawBindingClient raw, JsonCodec json) implements BindingClient {

    @Override
    public Mono<BindingResult> invoke(
            String binding, String operation, @Nullable Object data, Map<String, String> metadata) {
        return Mono.defer(() -> {
                    byte[] bytes = BindingData.encode(data, json);
                    Mono<BindingResponse> call = raw.invoke(binding, new BindingRequest(operation, bytes, metadata));
                    return DataOrigin.of(data, bytes).mark(call);
                })
                .map(response -> new BindingResult(response.data(), response.metadata(), json))
                .switchIfEmpty(Mono.fromSupplier(() -> new BindingResult(new byte[0], Map.of(), json)))
                .onErrorMap(error -> CallerErrors.explain(
                        error, "invoke the operation '" + operation + "' of the binding '" + binding + "'"));
    }
}
