package dev.inlay.component.snssqs.internal;

import dev.inlay.internal.text.Sha256;
import java.util.regex.Pattern;

/** The names of topics, queues and message groups in AWS. */
record AwsNames(boolean isFifo) {

    private static final String FIFO = ".fifo";
    private static final int MAX_LENGTH = 80;
    private static final Pattern ILLEGAL = Pattern.compile("[^A-Za-z0-9_-]");
    private static final Pattern MESSAGE_GROUP = Pattern.compile("[!-~]{1,128}");

    /**
     * As in Dapr: without the characters that AWS refuses, and cut to the length that SQS allows.
     *
     * @param what the name is of, for the message
     */
    String of(String what, String name) {
        String stem = legal(isFifo && name.endsWith(FIFO) ? name.substring(0, name.length() - FIFO.length()) : name);
        if (stem.isEmpty()) {
            throw new IllegalArgumentException(what + " '" + name + "' has no character that AWS allows in a name"
                    + " (expected: at least one of A-Z, a-z, 0-9, - and _)");
        }
        String suffix = isFifo ? FIFO : "";
        return cut(stem, MAX_LENGTH - suffix.length()) + suffix;
    }

    /** The topics of another group than the component's come and go one by one, so they do not share a queue. */
    String ofGroup(String group, String topic) {
        String hash = Sha256.hex(group + "\n" + topic).substring(0, 12);
        return of("the group", cut(legal(group + "-" + topic), 60) + "-" + hash);
    }

    static String messageGroup(String key) {
        return MESSAGE_GROUP.matcher(key).matches() ? key : Sha256.hex(key);
    }

    private static String legal(String name) {
        return ILLEGAL.matcher(name).replaceAll("");
    }

    private static String cut(String text, int length) {
        return text.substring(0, Math.min(text.length(), length));
    }
}
