/**
 * Service invocation: HTTP calls to other applications by name, with service discovery and retries.
 *
 * <p>The name of an application is its <i>app id</i>, by default its {@code spring.application.name}. The
 * auto-configured {@link dev.inlay.invoke.InvokeClient} calls an ordinary controller of that application:
 *
 * <pre>{@code
 * Receipt receipt = invoke.blocking().post("shipping-service", "/parcels", parcel, Receipt.class);
 * }</pre>
 *
 * <p>Most applications declare an HTTP interface with {@code @InvokeExchange} from {@code dev.inlay.spring.invoke}
 * instead. The guide is {@code docs/invocation.md}.
 */
@NullMarked
package dev.inlay.invoke;

import org.jspecify.annotations.NullMarked;
