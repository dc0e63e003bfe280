package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;

/** Truncates what workflows have stored, so that the size of a page has a limit. */
final class Excerpts {

    private static final int MAX_PAYLOAD = 4_000;

    /** More than the index of workflows stores of a tag. */
    private static final int MAX_NAME = 600;

    private Excerpts() {}

    /** A payload, a message or a stack trace. It is not parsed, so numbers keep their digits. */
    static String ofPayload(String text) {
        return text.length() <= MAX_PAYLOAD
                ? text
                : String.format(
                        Locale.ROOT,
                        "%s\n… cut: %,d characters in all. inlay workflow export has the rest.",
                        beginning(text, MAX_PAYLOAD),
                        text.length());
    }

    static String ofName(String text) {
        return text.length() <= MAX_NAME ? text : beginning(text, MAX_NAME) + "…";
    }

    private static String beginning(String text, int length) {
        return text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length);
    }

    static String ofArguments(JsonNode data) {
        String text = data.toPrettyString();
        return text.length() <= MAX_PAYLOAD
                ? text
                : String.format(
                        Locale.ROOT, "%s\n… cut: %,d characters in all.", beginning(text, MAX_PAYLOAD), text.length());
    }
}
