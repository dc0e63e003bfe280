package dev.inlay.binding;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a bean that gets the events of an input binding:
 *
 * <pre>{@code
 * @Binding("orders")
 * void received(Order order) { … }
 * }</pre>
 *
 * <p>The method may have a parameter for the data: {@code byte[]} and {@code String} get them as they are, other types are read from
 * JSON. A parameter of type {@link dev.inlay.message.MessageHeaders} gets the metadata. The method may return a value, which is
 * ignored, or a publisher such as {@code Mono<Void>}. One that returns no publisher may block.
 *
 * <p>If the method fails, the event is delivered again: as the resiliency policy says, and then by the binding, if it can. After a
 * {@link dev.inlay.pubsub.DropEventException}, and if the data cannot be read, it is not; nor if the parameter has {@code @Valid} and
 * the data are invalid.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Binding {

    /** The name of the component. Placeholders such as {@code ${orders.binding}} are resolved. */
    String value();
}
