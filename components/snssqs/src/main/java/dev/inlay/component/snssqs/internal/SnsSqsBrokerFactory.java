package dev.inlay.component.snssqs.internal;

import dev.inlay.aws.internal.AwsFields;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;
import java.util.Map;

/** Creates {@code pubsub.aws.snssqs}. */
public sealed class SnsSqsBrokerFactory implements ComponentFactory {

    /** Creates the same component as {@code pubsub.snssqs}. */
    public static final class OlderName extends SnsSqsBrokerFactory {

        @Override
        public String type() {
            return "pubsub.snssqs";
        }
    }

    /** The names that early versions of Dapr had for this type only. */
    private static final Map<String, String> OLD_NAMES = Map.of("accessKey", "awsAccountID", "secretKey", "awsSecret");

    @Override
    public String type() {
        return "pubsub.aws.snssqs";
    }

    @Override
    public List<MetadataField> fields() {
        return AwsFields.with(
                        MetadataField.string("consumerID"),
                        MetadataField.bool("fifo").withDefault("false"),
                        MetadataField.string("fifoMessageGroupID"),
                        MetadataField.number("messageVisibilityTimeout").withDefault("10"),
                        MetadataField.number("messageWaitTimeSeconds").withDefault("2"),
                        MetadataField.number("messageMaxNumber").withDefault("10"),
                        MetadataField.number("messageRetryLimit"),
                        MetadataField.bool("disableDeleteOnRetryLimit").withDefault("false"),
                        MetadataField.string("sqsDeadLettersQueueName"),
                        MetadataField.number("messageReceiveLimit"),
                        MetadataField.string("concurrencyMode")
                                .oneOf("parallel", "single")
                                .withDefault("parallel"),
                        MetadataField.number("concurrencyLimit").withDefault("0"),
                        MetadataField.bool("disableEntityManagement").withDefault("false"),
                        MetadataField.string("assetsManagementTimeoutSeconds").withDefault("5"),
                        MetadataField.string("accountID"),
                        MetadataField.string("partition"))
                .stream()
                .map(field -> {
                    String old = OLD_NAMES.get(field.name());
                    return old == null ? field : field.withAliases(old);
                })
                .toList();
    }

    @Override
    public Component create(ComponentContext context) {
        return SnsSqsBroker.of(context);
    }
}
