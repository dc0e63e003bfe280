package dev.inlay.component.snssqs.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.json.JsonText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The access policy of a queue. Each topic has a statement of its own, because Dapr cannot read a list of topics. */
final class QueuePolicy {

    private QueuePolicy() {}

    /** The policy that also lets these topics send; null if it does already. Other statements stay as they are. */
    static @Nullable String allowing(@Nullable String policy, String queueArn, Collection<String> topicArns) {
        Map<String, byte[]> fields = new LinkedHashMap<>(
                policy == null || policy.isBlank()
                        ? Map.of("Version", JsonText.string("2012-10-17"))
                        : JsonText.fields(policy.getBytes(UTF_8)));
        byte[] present = fields.get("Statement");
        List<byte[]> statements = new ArrayList<>();
        if (present != null) {
            statements.addAll(present[0] == '[' ? JsonText.elements(present) : List.of(present));
        }
        int before = statements.size();
        for (String topicArn : topicArns) {
            if (statements.stream().noneMatch(statement -> allows(statement, topicArn))) {
                statements.add(statement(queueArn, topicArn));
            }
        }
        fields.put("Statement", JsonText.list(statements));
        return statements.size() == before ? null : new String(JsonText.object(fields), UTF_8);
    }

    private static boolean allows(byte[] statement, String topicArn) {
        return hasText(statement, "Allow", "Effect")
                && hasText(statement, topicArn, "Condition", "ArnEquals", "aws:SourceArn");
    }

    private static boolean hasText(byte[] object, String text, String... path) {
        byte[] json = object;
        for (String name : path) {
            json = json == null || json[0] != '{' ? null : JsonText.fields(json).get(name);
        }
        return json != null && json[0] == '"' && JsonText.text(json).equals(text);
    }

    private static byte[] statement(String queueArn, String topicArn) {
        return ("{\"Effect\":\"Allow\",\"Principal\":{\"Service\":\"sns.amazonaws.com\"},\"Action\":\"sqs:SendMessage\","
                        + "\"Resource\":" + quoted(queueArn) + ",\"Condition\":{\"ArnEquals\":{\"aws:SourceArn\":"
                        + quoted(topicArn) + "}}}")
                .getBytes(UTF_8);
    }

    private static String quoted(String text) {
        return new String(JsonText.string(text), UTF_8);
    }
}
