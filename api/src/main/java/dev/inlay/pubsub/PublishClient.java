package dev.inlay.pubsub;

import dev.inlay.internal.support.CallerErrors;
import java.sql.Connection;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A reactive client that publishes events to the topics of a message broker. Every application that subscribes to the
 * topic, for example with a {@link Topic @Topic} method, receives the event.
 *
 * <p>The starter auto-configures a bean of this type. In Spring MVC and other blocking code, use {@link #blocking()}.
 * To call one application and get its response, use {@link dev.inlay.invoke.InvokeClient} instead.
 *
 * <p>Each event is wrapped in a {@link CloudEvent} envelope, unless the options turn that off. Inside a transaction of
 * the application's SQL database, the bean stores the event in an outbox table, and publishes it only if the
 * transaction commits. {@link PublishOptions#immediately()} bypasses the outbox.
 *
 * <p>A method sends its request when its result is subscribed to, and signals the exceptions that it documents as the
 * error of that result. The client is thread-safe.
 */
public interface PublishClient {

    /**
     * Publishes an event with the default options. The call ends when the broker has accepted the event or, inside a
     * database transaction, when the event is stored in the outbox.
     *
     * @param pubsub the name of the broker's component; the default broker is named {@code pubsub}
     * @param topic the name of the topic
     * @param event the data of the event, or {@code null} for none. A {@code byte[]} is sent unchanged, a
     *     {@link CloudEvent} keeps its own attributes, and any other value is converted to JSON
     * @return a {@code Mono} that completes when the broker or the outbox has the event
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.PubsubError#NOT_FOUND} if no broker has the
     *     name, with {@link dev.inlay.error.PubsubError#NAME_EMPTY} or {@link dev.inlay.error.PubsubError#TOPIC_EMPTY}
     *     if a name is empty, with {@link dev.inlay.error.PubsubError#FORBIDDEN} if the application may not publish to
     *     the topic, and with {@link dev.inlay.error.PubsubError#PUBLISH} if the broker rejects the event or cannot be
     *     reached. After a lost connection, the event may have been published nevertheless
     * @throws dev.inlay.codec.CodecException if the event cannot be converted to JSON
     */
    default Mono<Void> publish(String pubsub, String topic, @Nullable Object event) {
        return publish(pubsub, topic, event, PublishOptions.DEFAULT);
    }

    /**
     * Publishes an event with options. The call ends when the broker has accepted the event or, inside a database
     * transaction, when the event is stored in the outbox.
     *
     * @param pubsub the name of the broker's component; the default broker is named {@code pubsub}
     * @param topic the name of the topic
     * @param event the data of the event, or {@code null} for none. A {@code byte[]} is sent unchanged, and so is a
     *     string if the options have a content type other than JSON. A {@link CloudEvent} keeps its own attributes. Any
     *     other value is converted to JSON
     * @param options the key, the time to live, the content type and other options of the event
     * @return a {@code Mono} that completes when the broker or the outbox has the event
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.PubsubError#METADATA} if a metadata value is
     *     invalid, and with {@link dev.inlay.error.PubsubError#CLOUD_EVENT} if the content type declares a CloudEvent
     *     and the data is not one
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.PubsubError#NOT_FOUND} if no broker has the
     *     name, with {@link dev.inlay.error.PubsubError#NAME_EMPTY} or {@link dev.inlay.error.PubsubError#TOPIC_EMPTY}
     *     if a name is empty, with {@link dev.inlay.error.PubsubError#FORBIDDEN} if the application may not publish to
     *     the topic, and with {@link dev.inlay.error.PubsubError#PUBLISH} if the broker rejects the event or cannot be
     *     reached. After a lost connection, the event may have been published nevertheless
     * @throws dev.inlay.codec.CodecException if the event cannot be converted to JSON
     */
    Mono<Void> publish(String pubsub, String topic, @Nullable Object event, PublishOptions options);

    /**
     * Returns a client whose events are part of the transaction of a connection, as with plain JDBC, Jdbi or
     * jOOQ. They take effect after its commit, and a rollback takes them back. In auto-commit mode, each is committed at
     * once. Inlay never commits or closes the connection.
     *
     * <p>The calls block for the database. They fail with an {@link IllegalStateException} on an event loop thread, if
     * the connection is closed, or if it does not lead to a database of the application.
     *
     * @param connection an open connection to a database of the application
     * @return a client for that connection, which is as little thread-safe as the connection
     * @throws UnsupportedOperationException if this client cannot take part in transactions, as in an application
     *     without a {@code DataSource}
     */
    default PublishClient withConnection(Connection connection) {
        throw CallerErrors.cannotJoinConnection();
    }

    /** {@return a client whose methods block until the event is accepted} */
    default BlockingPublishClient blocking() {
        return new DefaultBlockingPublishClient(this);
    }
}
