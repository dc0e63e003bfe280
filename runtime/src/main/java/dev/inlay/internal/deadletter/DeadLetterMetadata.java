package dev.inlay.internal.deadletter;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The metadata that the runtime adds to a dead letter. A broker keeps them, also if it drops other metadata. */
public final class DeadLetterMetadata {

    /** Why the application did not accept the event. */
    public static final String REASON = "deadLetterReason";

    /** The app id of the subscription. Dead letters of Dapr and of older releases have none. */
    public static final String APP_ID = "deadLetterAppId";

    /** The topic of the subscription. */
    public static final String SOURCE_TOPIC = "deadLetterSourceTopic";

    /** Marks a copy that only keeps a dead letter in its topic. The value identifies the replay or discard that made it. */
    public static final String REQUEUED = "deadLetterRequeued";

    /** Marks a replayed event, which only this {@link #subscriber} handles. */
    public static final String REPLAY_FOR = "deadLetterReplayFor";

    /** All of them. */
    public static final List<String> NAMES = List.of(REASON, APP_ID, SOURCE_TOPIC, REQUEUED, REPLAY_FOR);

    /** The attribute of the {@code CloudEvent} that a listener of a dead letter topic gets. */
    public static final String TOPIC_ATTRIBUTE = "deadlettertopic";

    private static final int MAX_REASON = 300;
    private static final Pattern ESCAPE = Pattern.compile("\\\\u([0-9a-f]{4})");

    private DeadLetterMetadata() {}

    /** The value of {@link #REASON}. Metadata can become headers, so it has only printable ASCII, and Java's escapes for other letters. */
    public static String reason(String text) {
        StringBuilder ascii = new StringBuilder();
        for (int letter :
                text.replaceAll("\\p{Cc}+", " ").codePoints().limit(MAX_REASON).toArray()) {
            String escaped = letter < 0x80
                    ? Character.toString(letter)
                    : Character.toString(letter)
                            .chars()
                            .mapToObj(unit -> "\\u" + HexFormat.of().toHexDigits((char) unit))
                            .collect(Collectors.joining());
            if (ascii.length() + escaped.length() > MAX_REASON) {
                break;
            }
            ascii.append(escaped);
        }
        return ascii.toString();
    }

    /** The text of a value of {@link #REASON}. */
    public static String textOfReason(String reason) {
        return ESCAPE.matcher(reason)
                .replaceAll(escape ->
                        Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(escape.group(1)))));
    }

    /** Whether the message is a dead letter, to which no time to live and no trimming applies. */
    public static boolean isDeadLetter(Map<String, String> metadata) {
        return metadata.containsKey(REASON);
    }

    /** Whether the subscribers of the dead letter topic have got this message before. */
    public static boolean isRequeued(Map<String, String> metadata) {
        return metadata.containsKey(REQUEUED);
    }

    /** The value of {@link #REPLAY_FOR}. */
    public static String subscriber(String appId, String group) {
        return escaped(appId) + "~~" + escaped(group);
    }

    /** Whether a value of {@link #REPLAY_FOR} has this app id or this consumer group. */
    public static boolean names(String subscriber, String appId, String group) {
        return subscriber.startsWith(escaped(appId) + "~~") || subscriber.endsWith("~~" + escaped(group));
    }

    /** A name as these metadata have it: percent-encoded with a tilde, so that it survives headers and Kafka's {@code escapeHeaders}. */
    public static String escaped(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replace("+", "%20")
                .replace('%', '~');
    }
}
