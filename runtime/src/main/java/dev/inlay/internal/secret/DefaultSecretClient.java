package dev.inlay.internal.secret;

import dev.inlay.error.InlayException;
import dev.inlay.error.SecretError;
import dev.inlay.internal.block.ComponentClient;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.secret.BlockingSecretClient;
import dev.inlay.secret.SecretClient;
import dev.inlay.secret.SecretStore;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Mono;

/**
 * Reads secret stores within the scopes of the Configuration. A secret that does not exist is not a failure of the
 * store, so the request is not retried.
 */
final class DefaultSecretClient implements SecretClient {

    private static final ComponentClient.Rules<SecretStore> RULES = new ComponentClient.Rules<>(
            SecretStore.class,
            SecretBlock.OBSERVATION,
            ComponentKind.SECRET_STORE,
            DefaultSecretClient::missing,
            error -> false);

    private final ComponentClient<SecretStore> stores;
    private final SecretScopes scopes;

    DefaultSecretClient(
            ComponentLookup components, SecretScopes scopes, ResiliencyPolicies policies, Telemetry telemetry) {
        this.stores = new ComponentClient<>(components, policies, telemetry, RULES);
        this.scopes = scopes;
    }

    private static InlayException missing(String store, boolean isConfigured, Throwable cause) {
        SecretError code = isConfigured ? SecretError.STORE_NOT_FOUND : SecretError.STORES_NOT_CONFIGURED;
        return new InlayException(code, isConfigured ? code.text(store) : code.text(), cause);
    }

    @Override
    public Mono<Map<String, String>> get(String store, String name, Map<String, String> metadata) {
        UnaryOperator<String> text = reason -> SecretError.GET.text(name, store, reason);
        UnaryOperator<Throwable> failure = error -> failed(text, error);
        return Mono.defer(() -> {
                    // An unknown store is reported before a denied secret.
                    stores.find(store);
                    if (!scopes.allows(store, name)) {
                        throw InlayException.of(SecretError.DENIED, name, store);
                    }
                    return stores.call(
                                    store,
                                    "get",
                                    failure,
                                    ready -> ready.attempt(
                                                    () -> ready.component().get(name, metadata))
                                            .onErrorMap(failure))
                            .switchIfEmpty(Mono.error(() ->
                                    new InlayException(SecretError.GET, text.apply("secret " + name + " not found"))));
                })
                .onErrorMap(error -> CallerErrors.explain(
                        error, "read the secret '" + name + "' from the secret store '" + store + "'"));
    }

    @Override
    public Mono<Map<String, Map<String, String>>> getAll(String store, Map<String, String> metadata) {
        UnaryOperator<Throwable> failure = error -> failed(reason -> SecretError.GET_ALL.text(store, reason), error);
        return stores.call(
                        store,
                        "bulk_get",
                        failure,
                        ready -> ready.attempt(() -> ready.component().getAll(metadata))
                                .onErrorMap(failure))
                .defaultIfEmpty(Map.of())
                .map(secrets -> allowed(store, secrets))
                .onErrorMap(
                        error -> CallerErrors.explain(error, "read the secrets of the secret store '" + store + "'"));
    }

    private static InlayException failed(UnaryOperator<String> text, Throwable error) {
        return new InlayException(SecretError.GET, text.apply(ErrorMessages.of(error)), error);
    }

    private Map<String, Map<String, String>> allowed(String store, Map<String, Map<String, String>> secrets) {
        Map<String, Map<String, String>> allowed = new LinkedHashMap<>(secrets);
        allowed.keySet().removeIf(name -> !scopes.allows(store, name));
        return allowed;
    }

    @Override
    public BlockingSecretClient blocking() {
        return new DefaultBlockingSecretClient(this);
    }
}
