/**
 * Bindings, which connect an application to external systems such as mail servers, object stores and queues without
 * their client libraries.
 *
 * <p>The application calls an <i>output binding</i> through the auto-configured
 * {@link dev.inlay.binding.BindingClient}. This call stores a file through a configured binding that is named
 * {@code archive}:
 *
 * <pre>{@code
 * void store(Invoice invoice) {
 *     bindings.blocking().invoke("archive", "create", invoice, Map.of("fileName", invoice.number() + ".json"));
 * }
 * }</pre>
 *
 * <p>An <i>input binding</i> calls a {@link dev.inlay.binding.Binding @Binding} method of the application:
 *
 * <pre>{@code
 * @Binding("invoices")
 * void received(Invoice invoice) {
 *     store(invoice);
 * }
 * }</pre>
 *
 * <p>{@link dev.inlay.binding.InputBinding} and {@link dev.inlay.binding.OutputBinding} are for the authors of new
 * bindings. The guide is {@code docs/bindings.md}.
 */
@NullMarked
package dev.inlay.binding;

import org.jspecify.annotations.NullMarked;
