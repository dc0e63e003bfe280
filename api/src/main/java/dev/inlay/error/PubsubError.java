package dev.inlay.error;

/** The errors of publish/subscribe. */
public enum PubsubError implements ErrorCode {
    /**
     * The request does not name a publish/subscribe component.
     *
     * <p>Name the component in the path, before the topic:
     *
     * <pre>{@code curl localhost:3500/v1.0/publish/pubsub/orders -H 'content-type: application/json' -d '{}'}</pre>
     */
    NAME_EMPTY(
            "ERR_PUBSUB_EMPTY",
            Category.PUBSUB,
            404,
            GrpcStatus.INVALID_ARGUMENT,
            "pubsub name is empty",
            Reason.of("DAPR_PUBSUB_NAME_EMPTY")),
    /**
     * The application has no publish/subscribe component of this name.
     *
     * <p>Compare the name with those of the loaded components:
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     *
     * <p>If the component is missing there, look at {@code scopes} in its manifest: it must be empty or list the app
     * id.
     */
    NOT_FOUND(
            "ERR_PUBSUB_NOT_FOUND",
            Category.PUBSUB,
            404,
            GrpcStatus.INVALID_ARGUMENT,
            "pubsub %s is not found",
            Reason.of("DAPR_PUBSUB_NOT_FOUND")),
    /**
     * The request does not name a topic.
     *
     * <p>Name the topic after the component:
     *
     * <pre>{@code curl localhost:3500/v1.0/publish/pubsub/orders -H 'content-type: application/json' -d '{}'}</pre>
     */
    TOPIC_EMPTY(
            "ERR_TOPIC_NAME_EMPTY",
            Category.PUBSUB,
            404,
            GrpcStatus.INVALID_ARGUMENT,
            "topic is empty in pubsub %s",
            Reason.of("DAPR_PUBSUB_TOPIC_NAME_EMPTY")),
    /**
     * The metadata of the component do not let the application use this topic.
     *
     * <p>Look at {@code allowedTopics}, {@code protectedTopics}, {@code publishingScopes} and {@code subscriptionScopes} in
     * the component's manifest, and add the topic for the app id.
     */
    FORBIDDEN(
            "ERR_PUBSUB_FORBIDDEN",
            Category.PUBSUB,
            403,
            GrpcStatus.PERMISSION_DENIED,
            "topic %s is not allowed for app id %s",
            Reason.of("DAPR_PUBSUB_FORBIDDEN")),
    /**
     * The broker did not accept the event.
     *
     * <p>The text ends with the broker's reason. The event may have been published if the connection was lost; publish it
     * again only if subscribers can handle duplicates.
     */
    PUBLISH(
            "ERR_PUBSUB_PUBLISH_MESSAGE",
            Category.PUBSUB,
            500,
            GrpcStatus.INTERNAL,
            "error when publishing to topic %s in pubsub %s: %s",
            Reason.of("DAPR_PUBSUB_PUBLISH_MESSAGE")),
    /**
     * A value in the metadata of the request is invalid.
     *
     * <p>The text names the value and what was expected.
     */
    METADATA(
            "ERR_PUBSUB_REQUEST_METADATA",
            Category.PUBSUB,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "failed deserializing metadata. Error: %s",
            Reason.of("DAPR_PUBSUB_METADATA_DESERIALIZATION")),
    /**
     * The content type says that the event is a CloudEvent, but its body is not a JSON object.
     *
     * <p>Send a CloudEvent as JSON, or send the data alone with its own content type, as {@code application/json}: then the
     * runtime wraps it in a CloudEvent.
     */
    CLOUD_EVENT(
            "ERR_PUBSUB_CLOUD_EVENTS_SER",
            Category.PUBSUB,
            500,
            GrpcStatus.INVALID_ARGUMENT,
            "cannot create cloudevent",
            Reason.of("DAPR_PUBSUB_CLOUD_EVENT_CREATION")),
    /**
     * The events of a bulk request cannot be read.
     *
     * <p>The body is a list of objects with {@code entryId}, {@code event} and {@code contentType}; the ids must be unique.
     */
    EVENTS(
            "ERR_PUBSUB_EVENTS_SER",
            Category.PUBSUB,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "error when unmarshaling the request for topic %s pubsub %s: %s",
            Reason.of("DAPR_PUBSUB_UNMARSHAL_EVENTS")),
    /**
     * The state store has an outbox, and its event could not be published. Nothing of the transaction was written.
     *
     * <p>The text ends with the reason. If the broker cannot be reached, retry the transaction when it recovers. The component
     * is the one that {@code outboxPubsub} or {@code outboxPublishPubsub} names in the manifest of the state store. If scopes
     * limit its topics, the application also needs the right to publish to the outbox's own topic, whose name is made of
     * namespace, app id, topic and {@code outbox}.
     */
    OUTBOX(
            "ERR_PUBLISH_OUTBOX",
            Category.PUBSUB,
            500,
            GrpcStatus.INTERNAL,
            "error while publishing outbox message: %s",
            Reason.of("DAPR_PUBSUB_OUTBOX"));

    private final Row row;

    PubsubError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text, Reason reason) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, reason);
    }

    @Override
    public Row row() {
        return row;
    }
}
