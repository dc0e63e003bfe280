/**
 * Publish/subscribe messaging between applications, over a broker such as Kafka, RabbitMQ, Redis or PostgreSQL, or over
 * a local file by default.
 *
 * <p>The auto-configured {@link dev.inlay.pubsub.PublishClient} publishes events, and a
 * {@link dev.inlay.pubsub.Topic @Topic} method of any bean receives them. Here, {@code pubsub} is the name of the
 * default broker and {@code orders} is the topic:
 *
 * <pre>{@code
 * private final BlockingPublishClient publish;
 *
 * OrderEvents(BlockingPublishClient publish) {
 *     this.publish = publish;
 * }
 *
 * void publish(Order order) {
 *     publish.publish("pubsub", "orders", order);
 * }
 *
 * @Topic(name = "orders")
 * void placed(Order order) {
 *     log.info("Got {}", order);
 * }
 * }</pre>
 *
 * <p>{@link dev.inlay.pubsub.MessageBroker} and the types that it uses are for the authors of new brokers. The guide is
 * {@code docs/publish-subscribe.md}.
 */
@NullMarked
package dev.inlay.pubsub;

import org.jspecify.annotations.NullMarked;
