package dev.inlay.docs.guides;

import dev.inlay.state.BlockingStateClient;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

@Service
class Carts {

    record Cart(List<String> items) {

        Cart with(String item) {
            return new Cart(Stream.concat(items.stream(), Stream.of(item)).toList());
        }
    }

    private final BlockingStateClient state;

    Carts(BlockingStateClient state) {
        this.state = state;
    }

    void save(String customer, Cart cart) {
        state.save("cart-" + customer, cart);
    }

    Optional<Cart> find(String customer) {
        return state.get("cart-" + customer, Cart.class);
    }

    void delete(String customer) {
        state.delete("cart-" + customer);
    }
}
