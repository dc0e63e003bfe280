package dev.inlay.component.snssqs.internal;

import dev.inlay.aws.internal.AwsSettings;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.support.ErrorMessages;
import java.time.Duration;

/** The manifest of a broker. */
final class SnsSqsSettings {

    /** The longest visibility timeout of SQS. */
    static final int MAX_HIDDEN_SECONDS = 12 * 60 * 60;

    final AwsSettings aws;
    final boolean isFifo;
    final AwsNames names;
    final String consumerId;
    final String queueName;
    final String messageGroup;
    final int visibilitySeconds;
    final int waitSeconds;
    final int maxMessages;

    /** Empty if there is none. */
    final String deadLetterQueue;

    final int receiveLimit;

    /** After how many receipts a message that fails is deleted; 0 for never. */
    final int retryLimit;

    /** For all topics of a queue together; 0 for no limit. */
    final int concurrency;

    final boolean managesEntities;
    final Duration managementTimeout;
    final String account;
    final String partition;

    private final ComponentMetadata metadata;

    SnsSqsSettings(ComponentContext context) {
        metadata = context.metadata();
        aws = new AwsSettings(context);
        isFifo = metadata.flag("fifo");
        names = new AwsNames(isFifo);
        consumerId = aws.text("consumerID").isEmpty() ? context.app().appId() : aws.text("consumerID");
        messageGroup = aws.text("fifoMessageGroupID");
        String deadLetters = aws.text("sqsDeadLettersQueueName");
        try {
            queueName = names.of("consumerID", consumerId);
            deadLetterQueue = deadLetters.isEmpty() ? "" : names.of("sqsDeadLettersQueueName", deadLetters);
        } catch (IllegalArgumentException e) {
            throw new InvalidComponentException(ErrorMessages.of(e), e);
        }
        visibilitySeconds = number("messageVisibilityTimeout", 1, MAX_HIDDEN_SECONDS);
        waitSeconds = number("messageWaitTimeSeconds", 1, 20);
        receiveLimit = number("messageReceiveLimit", 0, 1000);
        boolean keepsFailures = metadata.flag("disableDeleteOnRetryLimit");
        if (deadLetterQueue.isEmpty() != (receiveLimit == 0)) {
            throw new InvalidComponentException(
                    "only one of sqsDeadLettersQueueName and messageReceiveLimit has a value (expected: both, or neither)");
        } else if (deadLetterQueue.equals(queueName)) {
            throw new InvalidComponentException(
                    "sqsDeadLettersQueueName names the queue of the consumer (expected: another name than consumerID)");
        } else if (keepsFailures && !deadLetterQueue.isEmpty()) {
            throw new InvalidComponentException(
                    "disableDeleteOnRetryLimit and sqsDeadLettersQueueName are both set (expected: at most one of them)");
        }
        int retries = number("messageRetryLimit", 2, Integer.MAX_VALUE);
        retryLimit = keepsFailures || !deadLetterQueue.isEmpty() ? 0 : retries;
        int batch = number("messageMaxNumber", 1, 10);
        // The messages behind one that fails would be received as often, and reach the limit without an attempt.
        maxMessages = isFifo && (retryLimit > 0 || receiveLimit > 0) ? 1 : batch;
        int limit = number("concurrencyLimit", 0, 100_000);
        concurrency = aws.text("concurrencyMode").equalsIgnoreCase("single") ? 1 : limit;
        managesEntities = !metadata.flag("disableEntityManagement");
        managementTimeout = seconds("assetsManagementTimeoutSeconds");
        account = aws.text("accountID");
        partition = aws.text("partition");
        if (!account.matches("(\\d{12})?")) {
            throw new InvalidComponentException(
                    "metadata field 'accountID' has '" + account + "' (expected: 12 digits, in quotes in YAML)");
        }
    }

    /** 0 if the field is absent. */
    private int number(String field, int min, int max) {
        Long value = metadata.number(field);
        if (value != null && (value < min || value > max)) {
            throw new InvalidComponentException(
                    "metadata field '" + field + "' has '" + value + "' (expected: " + min + " to " + max + ")");
        }
        return value == null ? 0 : value.intValue();
    }

    private Duration seconds(String field) {
        String text = aws.text(field).isEmpty() ? "5" : aws.text(field);
        long millis = text.matches("\\d{1,6}(\\.\\d+)?") ? Math.round(Double.parseDouble(text) * 1000) : 0;
        if (millis == 0) {
            throw new InvalidComponentException("metadata field '" + field + "' has '" + text
                    + "' (expected: a positive number of seconds, as 0.5)");
        }
        return Duration.ofMillis(millis);
    }
}
