package dev.inlay.internal.crypto;

import dev.inlay.crypto.CryptoProvider;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.crypto.UnusableKeyException;
import dev.inlay.error.CryptoError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.block.ComponentClient;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.util.NoSuchElementException;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Mono;

/** Begins messages: lets a provider wrap or unwrap the file key, and writes or verifies the header. */
final class ProviderCalls implements RawCryptoClient {

    /** Dapr's metrics have one name for both operations. */
    private static final String OPERATION = "crypto_op";

    private static final ComponentClient.Rules<CryptoProvider> RULES = new ComponentClient.Rules<>(
            CryptoProvider.class,
            CryptoBlock.OBSERVATION,
            ComponentKind.CRYPTO,
            ProviderCalls::missing,
            UnusableKeyException.class::isInstance);

    private final ComponentClient<CryptoProvider> providers;
    private final TimeSource time;

    ProviderCalls(ComponentLookup components, ResiliencyPolicies policies, Telemetry telemetry, TimeSource time) {
        this.providers = new ComponentClient<>(components, policies, telemetry, RULES);
        this.time = time;
    }

    private static InlayException missing(String provider, boolean isConfigured, Throwable cause) {
        CryptoError code = isConfigured ? CryptoError.PROVIDER_NOT_FOUND : CryptoError.PROVIDERS_NOT_CONFIGURED;
        return new InlayException(code, isConfigured ? code.text(provider) : code.text(), cause);
    }

    @Override
    public void checkProvider(String provider) {
        providers.find(provider);
    }

    Mono<Segments> beginEncryption(String provider, EncryptOptions options) {
        return compute(FileKey::random)
                .flatMap(key -> call(
                                provider,
                                reason -> "failed to wrap the file key: " + reason,
                                keys -> keys.wrapKey(options.keyName(), options.algorithm(), key.bytes()))
                        .switchIfEmpty(
                                Mono.error(() -> InlayException.of(CryptoError.KEY, "the provider returned no key")))
                        .flatMap(wrapped -> compute(() -> {
                            Manifest manifest = new Manifest(
                                    options.storedKeyName(),
                                    options.algorithm(),
                                    wrapped,
                                    options.cipher(),
                                    key.noncePrefix());
                            return Segments.encrypting(key, options.cipher(), Header.write(manifest, key));
                        })));
    }

    /** @param keyName empty for the one in the header */
    Mono<Segments> beginDecryption(String provider, String keyName, Header header) {
        Manifest manifest = header.manifest();
        String name = keyName.isEmpty() ? manifest.keyName() : keyName;
        if (name.isEmpty()) {
            return Mono.error(() -> InlayException.of(
                    CryptoError.INVALID_HEADER,
                    "document's manifest does not contain a key name, and no key name was provided"));
        }
        return call(
                        provider,
                        reason -> Header.NOT_AUTHENTIC + ": " + reason,
                        keys -> keys.unwrapKey(name, manifest.algorithm(), manifest.wrappedKey()))
                .defaultIfEmpty(new byte[0])
                .flatMap(unwrapped -> compute(() -> {
                    FileKey key = FileKey.unwrapped(unwrapped, manifest.noncePrefix());
                    header.verify(key);
                    return Segments.decrypting(key, manifest.cipher());
                }));
    }

    /** An empty result is observed as a failure. */
    private Mono<byte[]> call(
            String provider, UnaryOperator<String> problem, Function<CryptoProvider, Mono<byte[]>> attempt) {
        UnaryOperator<Throwable> failure = error -> new InlayException(
                CryptoError.KEY, CryptoError.KEY.text(problem.apply(ErrorMessages.of(error))), error);
        return providers
                .call(
                        provider,
                        OPERATION,
                        failure,
                        ready -> ready.attempt(() -> attempt.apply(ready.component()))
                                .onErrorMap(failure)
                                .single())
                .onErrorComplete(NoSuchElementException.class);
    }

    /** For long computations, and for the JDK's cryptography, which reads files for random numbers and when it is first used. */
    <T> Mono<T> compute(Callable<T> work) {
        return Handoff.fromIo(CryptoThreads.call(work), time.detachedScheduler());
    }
}
