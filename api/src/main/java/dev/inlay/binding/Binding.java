package dev.inlay.binding;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a bean that receives the events of an input binding, which is a configured source such as the queue
 * of an external system:
 *
 * <pre>{@code
 * @Binding("invoices")
 * void received(Invoice invoice) {
 *     store(invoice);
 * }
 * }</pre>
 *
 * <p>For events between your own applications, use {@link dev.inlay.pubsub.Topic @Topic}, which adds envelopes and
 * routing.
 *
 * <p>The method may have a parameter for the data. A {@code byte[]} or {@code String} parameter gets the data
 * unchanged, and any other type is converted from JSON. An optional {@link dev.inlay.message.MessageHeaders} parameter
 * gets the metadata. The method may block, unless it returns a publisher such as {@code Mono<Void>}. Any other return
 * value is ignored.
 *
 * <p>If the method throws an exception, the event is retried as the resiliency policy specifies, and is then
 * redelivered if the binding supports that. The method must therefore be idempotent. An event is not retried after a
 * {@link dev.inlay.pubsub.DropEventException}, if its data cannot be converted, or if the parameter has {@code @Valid}
 * and the data is invalid. In the last two cases, it goes to the {@code deadLetterBinding} if the manifest names one.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Binding {

    /**
     * The input binding whose events the method receives. The application does not start if there is no such binding.
     * Placeholders such as {@code ${orders.binding}} are resolved.
     *
     * @return the name of the binding's component
     */
    String value();
}
