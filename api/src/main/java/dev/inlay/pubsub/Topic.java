package dev.inlay.pubsub;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Subscribes a method of a bean to a topic of a message broker, as {@code @KafkaListener} does for Kafka:
 *
 * <pre>{@code
 * @Topic(name = "orders")
 * void placed(Order order) {
 *     log.info("Got {}", order);
 * }
 * }</pre>
 *
 * <p>The method has a parameter for the data of the event, or a {@link CloudEvent} parameter to get the attributes as
 * well. An optional {@link dev.inlay.message.MessageHeaders} parameter gets the metadata of the broker's message. The
 * method may block, unless it returns a publisher such as {@code Mono<Void>}. Any other return value is ignored.
 *
 * <p>An event can be delivered more than once, so the method must be idempotent. If the method throws an exception, the
 * event is retried as the properties {@code inlay.pubsub.listener.retry} or a resiliency policy specify. After the last
 * retry, the event goes to the {@link #deadLetterTopic}. Without such a topic, the broker redelivers the event if it
 * can.
 *
 * <p>An event is not retried after a {@link DropEventException} or an exception in {@link #dropOn}, if its data cannot
 * be converted, or if the parameter has {@code @Valid} and the data is invalid. In the last two cases, a broker that
 * stores events keeps it as a dead letter, even without a {@link #deadLetterTopic}.
 *
 * <p>A controller method that also has {@code @PostMapping} remains an HTTP endpoint. Inlay delivers its events as
 * requests to its path, so filters and exception handlers apply.
 *
 * <p>Placeholders such as {@code ${orders.topic}} are resolved in all string attributes. For messages of an external
 * system that is configured as a binding, use {@link dev.inlay.binding.Binding @Binding}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Topic {

    /**
     * The name of the listener in the properties {@code inlay.pubsub.listeners.<id>}, which set its retries, back-off
     * and concurrency. All methods for the same topic form one listener.
     *
     * @return the name, or an empty string for the name of the topic
     */
    String id() default "";

    /**
     * The broker that has the topic.
     *
     * @return the name of the broker's component
     */
    String pubsub() default "pubsub";

    /**
     * The topic whose events the method receives.
     *
     * @return the name of the topic
     */
    String name();

    /**
     * A filter that selects the events for this method. The methods for one topic are tried in the order of their
     * {@code @Order}, and the first match gets the event. The method without a filter is tried last.
     *
     * @return an expression in the Common Expression Language (CEL), such as {@code event.type == "cancelled"}, or an
     *     empty string for all remaining events
     */
    String match() default "";

    /**
     * The topic that receives the events that the method has rejected or has failed to handle after all retries.
     * Without it, rejected events are discarded, and the broker redelivers failed events if it can. Events that are
     * unreadable or invalid then go to the topic {@code inlay-undeliverable}.
     *
     * @return the name of a topic of the same broker, or an empty string for none
     */
    String deadLetterTopic() default "";

    /**
     * The exceptions that reject an event without a retry, as a {@link DropEventException} does.
     *
     * @return the exception classes
     */
    Class<? extends Throwable>[] dropOn() default {};

    /**
     * The maximum number of events in one call. With a value above 1, the method is a batch listener whose parameter is
     * a {@code List} or a {@code Flux}. If it fails, the whole batch is redelivered.
     *
     * @return the maximum batch size
     */
    int maxEvents() default 1;

    /**
     * The maximum time that the first event of a batch waits for further events. It applies only if {@link #maxEvents}
     * is above 1.
     *
     * @return the time in milliseconds
     */
    int maxWaitMillis() default 100;

    /**
     * Settings of the subscription, which depend on the broker. For example, {@code "rawPayload=true"} receives
     * messages that have no CloudEvent envelope.
     *
     * @return entries of the form {@code name=value}
     */
    String[] metadata() default {};
}
