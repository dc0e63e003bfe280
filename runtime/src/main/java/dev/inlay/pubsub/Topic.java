package dev.inlay.pubsub;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a bean that gets the events of a topic:
 *
 * <pre>{@code
 * @Topic(name = "orders")
 * void placed(Order order) { … }
 * }</pre>
 *
 * <p>The method has a parameter for the data of the event, or a {@link CloudEvent} to get its attributes, too. A parameter of type
 * {@link dev.inlay.message.MessageHeaders} gets the metadata of the message. The method may return a value, which is ignored, or a
 * publisher such as {@code Mono<Void>}. One that returns no publisher may block.
 *
 * <p>If the method fails, the event is delivered again: as the resiliency policy says, and then by the broker. After a
 * {@link DropEventException}, and if the data cannot be read, it is not; nor if the parameter has {@code @Valid} and the data
 * are invalid. The properties {@code inlay.pubsub.listener} set retries, back-off and concurrency.
 *
 * <p>A method with {@code @PostMapping} stays an endpoint. The runtime calls its path.
 *
 * <p>Placeholders such as {@code ${orders.topic}} are resolved in all texts.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Topic {

    /**
     * The name of the listener in the properties {@code inlay.pubsub.listeners.<id>}; by default that of the topic. Methods for the
     * same topic are one listener.
     */
    String id() default "";

    /** The name of the broker's component. */
    String pubsub() default "pubsub";

    /** The name of the topic. */
    String name();

    /**
     * Which events the method gets: an expression in CEL, as {@code event.type == "cancelled"}. Methods for the same topic are
     * tried in the order of their {@code @Order}, the one without expression last.
     */
    String match() default "";

    /** The topic for events that are not accepted. By default they are discarded, or delivered again by the broker. */
    String deadLetterTopic() default "";

    /** Exceptions after which the event is not delivered again, like {@link DropEventException}. */
    Class<? extends Throwable>[] dropOn() default {};

    /**
     * How many events the method gets at a time. With more than one, its parameter is a {@code List} or {@code Flux}, and after a
     * failure all of them are delivered again.
     */
    int maxEvents() default 1;

    /** How long the first of several events waits for the others, in milliseconds. */
    int maxWaitMillis() default 100;

    /** Settings for the broker, as {@code "rawPayload=true"} for events without a CloudEvent. */
    String[] metadata() default {};
}
