package dev.inlay.docs.bindings;

import dev.inlay.binding.Binding;
import dev.inlay.binding.BindingClient;
import java.util.Map;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

@Service
class Invoices {

    private final BindingClient bindings;

    Invoices(BindingClient bindings) {
        this.bindings = bindings;
    }

    record Invoice(String number, int total) {}

    void store(Invoice invoice) {
        bindings.blocking().invoke("archive", "create", invoice, Map.of("fileName", invoice.number() + ".json"));
    }

    Mono<Invoice> load(String number) {
        return bindings.invoke("archive", "get", null, Map.of("fileName", number + ".json"))
                .mapNotNull(result -> result.as(Invoice.class));
    }

    @Binding("invoices")
    void received(Invoice invoice) {
        store(invoice);
    }
}
