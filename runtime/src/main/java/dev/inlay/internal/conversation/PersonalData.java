package dev.inlay.internal.conversation;

import dev.inlay.conversation.ConversationMessage;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replaces personally identifiable information (PII) that has a recognizable form by Dapr's placeholders, such as {@code <EMAIL_ADDRESS>}.
 *
 * <p>The time is linear in the length of the text: each pattern has a maximum length, or begins only where a run of its characters begins.
 */
final class PersonalData {

    /** Results of tools are often JSON, in which an escape ends a word although it ends with a letter or a digit. */
    private static final String ESCAPE = "\\\\(?:[nrt]|u[0-9A-Fa-f]{4})";

    private static final String WORD_START = startOf("[A-Za-z0-9]");
    private static final String WORD_END = "(?![A-Za-z0-9])";
    private static final String NUMBER_START = startOf("\\d");
    private static final String NUMBER_END = "(?!\\d)";

    /** Not the scripts that have no spaces, in which an address could not be told from the words around it. */
    private static final String LETTERS = "\\p{IsLatin}\\p{IsCyrillic}\\p{IsGreek}";

    private static final String MAILBOX = "[" + LETTERS + "\\d._%+'-]";
    private static final String LABEL = "[" + LETTERS + "\\d-]{1,63}+";
    private static final String HEX = "\\p{XDigit}{1,4}";
    private static final String HEX_GROUPS = "(?:" + HEX + "(?::" + HEX + "){0,6})?";
    private static final String STREET =
            "street|st|avenue|ave|road|rd|lane|ln|drive|dr|boulevard|blvd|court|ct|square|sq"
                    + "|highway|hwy|parkway|pkwy|park|trail|trl|circle|cir";

    /**
     * @param placeholder null for what stays as it is
     * @param pattern has no capturing group
     */
    private record Kind(@Nullable String placeholder, String pattern) {}

    /** Of the kinds that match at one position, the first one wins. */
    private static final List<Kind> KINDS = List.of(
            new Kind(null, ESCAPE),
            new Kind("EMAIL_ADDRESS", startOf(MAILBOX) + MAILBOX + "++@" + LABEL + "(?:\\." + LABEL + "){1,8}"),
            new Kind("IBAN", WORD_START + "[A-Z]{2}\\d{2}(?:\\h?[A-Z\\d]{4}){2,7}(?:\\h?[A-Z\\d]{1,3})?" + WORD_END),
            new Kind("MAC_ADDRESS", WORD_START + "\\p{XDigit}{2}(?:[:-]\\p{XDigit}{2}){5}(?!:?[A-Za-z0-9])"),
            // The digit tells an IPv6 address from a name in code, as Face::add.
            new Kind(
                    "IP",
                    WORD_START + "(?=[A-Fa-f:]{0,38}+\\d)(?:" + HEX + "(?::" + HEX + "){7}|" + HEX_GROUPS + "::"
                            + HEX_GROUPS + ")(?:(?:\\.\\d{1,3}){3})?" + WORD_END),
            new Kind("IP", NUMBER_START + "\\d{1,3}(?:\\.\\d{1,3}){3}(?!\\.?\\d)"),
            // A date would pass for a phone number.
            new Kind(
                    null,
                    NUMBER_START + "(?:[12]\\d{3}-[01]\\d-[0-3]\\d|[0-3]?\\d[./][0-3]?\\d[./][12]\\d{3})" + NUMBER_END),
            new Kind("US_SSN", NUMBER_START + "\\d{3}-\\d{2}-\\d{4}(?!-?\\d)"),
            new Kind("ISBN", NUMBER_START + "97[89](?:-?\\d){10}(?![\\h-]?\\d)"),
            new Kind("CREDIT_CARD", NUMBER_START + "[2-6](?:[\\h\\p{Pd}]?\\d){12,18}" + NUMBER_END),
            new Kind("PO_BOX", WORD_START + "(?i:P\\.?\\h?O\\.?\\h?Box)\\h\\d{1,10}"),
            new Kind(
                    "STREET_ADDRESS",
                    WORD_START + "\\d{1,5}(?:\\h(?:\\d{1,3}+)?\\p{L}[\\p{L}.'-]{0,24}+){1,4}\\h(?i:" + STREET + ")"
                            + WORD_END),
            new Kind("ZIP_CODE", WORD_START + "\\d{5}-\\d{4}(?![\\h./-]?\\d)"),
            new Kind("PHONE_NUMBER", NUMBER_START + "\\(?\\+?\\d(?:[\\h()./\\p{Pd}]{0,3}+\\d){6,30}" + NUMBER_END),
            new Kind("ZIP_CODE", WORD_START + "\\d{5}" + WORD_END));

    private static final Pattern ANY = Pattern.compile(
            KINDS.stream().map(kind -> "(" + kind.pattern() + ")").collect(Collectors.joining("|")),
            Pattern.UNICODE_CHARACTER_CLASS);

    private PersonalData() {}

    /** Matches where a run of these characters begins. */
    private static String startOf(String characters) {
        return "(?:(?<!" + characters + ")|(?<=" + ESCAPE + "))";
    }

    /** The arguments of tool calls stay, because the model has written them, and the tool needs them. */
    static ConversationMessage scrub(ConversationMessage message) {
        return new ConversationMessage(
                message.role(),
                message.parts().stream().map(PersonalData::scrub).toList(),
                message.name(),
                message.toolCalls(),
                message.toolCallId());
    }

    static String scrub(String text) {
        return ANY.matcher(text).replaceAll(PersonalData::replacement);
    }

    private static String replacement(MatchResult match) {
        int kind = 0;
        while (match.start(kind + 1) < 0) {
            kind++;
        }
        String placeholder = KINDS.get(kind).placeholder();
        return placeholder == null ? "$0" : "<" + placeholder + ">";
    }
}
