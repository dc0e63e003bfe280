/**
 * Durable key-value storage for an application, in a local file by default, or in PostgreSQL, Redis or another
 * database.
 *
 * <p>Inject {@link dev.inlay.state.StateClient}, which the starter auto-configures. Spring MVC code uses its blocking
 * variant, {@link dev.inlay.state.BlockingStateClient}:
 *
 * <pre>{@code
 * private final BlockingStateClient state;
 *
 * Carts(BlockingStateClient state) {
 *     this.state = state;
 * }
 *
 * void save(String customer, Cart cart) {
 *     state.save("cart-" + customer, cart);
 * }
 *
 * Optional<Cart> find(String customer) {
 *     return state.get("cart-" + customer, Cart.class);
 * }
 * }</pre>
 *
 * <p>{@link dev.inlay.state.StateOptions} adds optimistic locking and expiry to a write.
 * {@link dev.inlay.state.StateStore} and the types whose names begin with {@code Store} are for the authors of new
 * stores. The guide is {@code docs/state.md}.
 */
@NullMarked
package dev.inlay.state;

import org.jspecify.annotations.NullMarked;
