package dev.inlay.internal.encryption;

import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Gives the keys of an application, which may have to be read from a secret store first. Thread-safe. */
public interface KeySource {

    /** Null while the keys are being read. */
    @Nullable Keyring ifKnown();

    Mono<Keyring> whenKnown();

    /** Stays on the thread of the subscriber if the keys are known. */
    default <T> Mono<T> use(Function<Keyring, Mono<T>> work) {
        return use(UnaryOperator.identity(), work);
    }

    /** @param wait wraps the wait for the keys, for a subscriber that must go on in its transaction */
    default <T> Mono<T> use(UnaryOperator<Mono<Keyring>> wait, Function<Keyring, Mono<T>> work) {
        return Mono.defer(() -> {
            Keyring known = ifKnown();
            return known == null ? wait.apply(whenKnown()).flatMap(work) : work.apply(known);
        });
    }
}
