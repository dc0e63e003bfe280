package dev.inlay.docs.guides;

import dev.inlay.state.BlockingStateClient;
import java.util.Optional;
import org.springframework.stereotype.Service;

@Service
class Checkout {

    private final Shipping shipping;
    private final BlockingStateClient state;

    Checkout(Shipping shipping, BlockingStateClient state) {
        this.shipping = shipping;
        this.state = state;
    }

    void finish(String order, Parcel parcel) {
        Receipt receipt = shipping.send(parcel);
        state.save("receipt-" + order, receipt);
    }

    Optional<Receipt> receipt(String order) {
        return state.get("receipt-" + order, Receipt.class);
    }
}
