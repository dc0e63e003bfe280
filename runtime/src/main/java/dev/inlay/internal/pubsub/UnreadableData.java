package dev.inlay.internal.pubsub;

import dev.inlay.codec.CodecException;
import java.lang.reflect.Type;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes data that cannot be read, for the log: the messages of JSON libraries quote values. */
final class UnreadableData {

    /** Jackson 2 and 3 end their messages with it. */
    private static final String CHAIN = "(through reference chain: ";

    private static final Pattern REFERENCE = Pattern.compile("([\\w.$]++)\\[(?:\"([^\"]*+)\"|(\\d++))]");

    private UnreadableData() {}

    static String describe(Type type, CodecException error) {
        StringBuilder field = new StringBuilder();
        String message = String.valueOf(error.getCause());
        int chain = message.lastIndexOf(CHAIN);
        Matcher reference = REFERENCE.matcher(chain < 0 ? "" : message.substring(chain));
        while (reference.find()) {
            if (reference.group(3) != null) {
                field.append('[').append(reference.group(3)).append(']');
            } else if (reference.group(1).endsWith("Map")) {
                field.append("[]"); // Its keys are data.
            } else {
                field.append(field.isEmpty() ? "" : ".").append(reference.group(2));
            }
        }
        return "its data cannot be read as " + type.getTypeName() + (field.isEmpty() ? "" : " at " + field);
    }
}
