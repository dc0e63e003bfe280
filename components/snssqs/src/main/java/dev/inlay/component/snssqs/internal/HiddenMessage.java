package dev.inlay.component.snssqs.internal;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;

/**
 * A message that SQS hides from other consumers until it is deleted or given back.
 *
 * @param receipt names the message in calls
 * @param receipts how often SQS has handed it out, including this time
 * @param messageGroup in a FIFO queue
 * @param notification null if the message is not from SNS
 */
record HiddenMessage(
        String receipt,
        int receipts,
        @Nullable String messageGroup,
        @Nullable Notification notification,
        long size) {

    static HiddenMessage of(Message message) {
        Map<MessageSystemAttributeName, String> attributes = message.attributes();
        return new HiddenMessage(
                message.receiptHandle(),
                Integer.parseInt(attributes.getOrDefault(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT, "1")),
                attributes.get(MessageSystemAttributeName.MESSAGE_GROUP_ID),
                Notification.read(message.body()),
                (long) message.body().length() + message.receiptHandle().length());
    }

    /** @param limit 0 for none */
    boolean hasReached(int limit) {
        return limit > 0 && receipts >= limit;
    }
}
