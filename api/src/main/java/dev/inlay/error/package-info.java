/**
 * The exceptions of Inlay's clients, and the codes that identify each kind of failure.
 *
 * <p>A failed call of a client ends with an {@link dev.inlay.error.InlayException}: a blocking client throws it, and a reactive client
 * signals it as the error of its {@code Mono} or {@code Flux}. The message says what was attempted, why it failed and, where a fix is
 * known, what to do:
 *
 * <pre>{@code
 * could not save the key 'order-7' in the state store 'statestore': Connection refused
 * (cure: check that the state store is running and reachable)
 * }</pre>
 *
 * <p>Messages are for people. In code, decide by the class of the exception, by its {@link dev.inlay.error.InlayException#code() code},
 * or by {@link dev.inlay.error.InlayException#isRetryable() isRetryable()}:
 *
 * <pre>{@code
 * try {
 *     state.blocking().save("order-7", order);
 * } catch (InlayException e) {
 *     if (e.isRetryable()) {
 *         throw new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE, "Please try again", e);
 *     }
 *     throw e;
 * }
 * }</pre>
 *
 * <p>Each building block has an enum of its codes, such as {@link dev.inlay.error.StateError} and {@link dev.inlay.error.ActorError}.
 * The HTTP and gRPC APIs report the same failures with Dapr's texts, which {@link dev.inlay.error.InlayException#wireMessage()}
 * returns.
 */
@NullMarked
package dev.inlay.error;

import org.jspecify.annotations.NullMarked;
