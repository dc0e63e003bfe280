package dev.inlay.internal.support;

import dev.inlay.error.InlayException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Copies an exception with other messages. Only the exception can clone itself, and a public method there would be API. Thread-safe. */
public final class Rewording {

    private static volatile @Nullable Copier copier;

    private Rewording() {}

    /** The private method of {@link InlayException}. */
    public interface Copier {

        InlayException copy(InlayException failure, String message, String wireMessage);
    }

    /** Called when {@link InlayException} is initialized, and so before there is an exception to copy. */
    public static void register(Copier method) {
        copier = method;
    }

    /**
     * The copy has the same class, code, statuses, cause and stack trace, so the same {@code catch} clauses handle it. The original does
     * not change, because several callers may share it.
     */
    public static InlayException copy(InlayException failure, String message, String wireMessage) {
        return Objects.requireNonNull(copier).copy(failure, message, wireMessage);
    }
}
