package dev.inlay.internal.support;

import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads booleans in metadata. Thread-safe. */
public final class BooleanText {

    private static final Logger LOG = LoggerFactory.getLogger(BooleanText.class);

    private static final Set<String> TRUE = Set.of("true", "t", "1", "y", "yes", "on");
    private static final Set<String> FALSE = Set.of("false", "f", "0", "n", "no", "off");

    /** The names are constants, so there are few. */
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private BooleanText() {}

    /** Whether a text means true for Dapr, as {@code yes} and {@code 1}. */
    public static boolean isTrue(String value) {
        return TRUE.contains(lower(value));
    }

    /** Whether a text means false, as {@code no} and {@code 0}. */
    public static boolean isFalse(String value) {
        return FALSE.contains(lower(value));
    }

    /**
     * Reads the metadata of a request or subscription. A value that is no boolean counts as false, because programs that work may
     * have one; the first for each name is reported.
     *
     * @param name a constant
     * @param value empty if the metadata are absent
     */
    public static boolean ofMetadata(String name, String value) {
        return ofMetadata(name, value, BooleanText::isTrue);
    }

    /** As {@link #ofMetadata(String, String)}, for metadata that have fewer words for true. */
    public static boolean ofMetadata(String name, String value, Predicate<String> meansTrue) {
        if (meansTrue.test(value)) {
            return true;
        }
        if (!value.isBlank() && !isFalse(value) && REPORTED.add(name)) {
            LOG.warn("The metadata '{}' has an unknown value, which counts as false (expected: true or false)", name);
        }
        return false;
    }

    private static String lower(String value) {
        return value.strip().toLowerCase(Locale.ROOT);
    }
}
