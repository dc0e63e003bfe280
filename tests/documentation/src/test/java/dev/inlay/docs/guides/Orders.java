package dev.inlay.docs.guides;

import dev.inlay.state.BlockingStateClient;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Orders {

    record Order(String product, int amount) {}

    private final BlockingStateClient state;

    Orders(BlockingStateClient state) {
        this.state = state;
    }

    @PutMapping("/orders/{id}")
    void save(@PathVariable String id, @RequestBody Order order) {
        state.save(id, order);
    }

    @GetMapping("/orders/{id}")
    ResponseEntity<Order> find(@PathVariable String id) {
        return ResponseEntity.of(state.get(id, Order.class));
    }
}
