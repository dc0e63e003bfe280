package dev.inlay.spring.internal.invoke;

import dev.inlay.spring.invoke.InvokeExchange;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Configures the HTTP client of {@link InvokeExchange} interfaces in an application that has no builder of Spring Boot.
 *
 * @param <B> the builder of {@code RestClient} or of {@code WebClient}
 */
public interface ClientDefaults<B> {

    B apply(B builder);

    /** The application's own builder, or else a new one with the defaults. */
    static <B> B builder(ObjectProvider<B> own, Supplier<B> plain, ObjectProvider<ClientDefaults<B>> defaults) {
        return own.getIfAvailable(
                () -> defaults.getIfAvailable(() -> builder -> builder).apply(plain.get()));
    }
}
