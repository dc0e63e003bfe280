package dev.inlay.docs.events;

import dev.inlay.binding.BlockingBindingClient;
import java.util.Map;
import org.springframework.stereotype.Service;

@Service
class InvoiceArchive {

    record Invoice(String number, int total) {}

    private final BlockingBindingClient bindings;

    InvoiceArchive(BlockingBindingClient bindings) {
        this.bindings = bindings;
    }

    void store(Invoice invoice) {
        bindings.invoke("archive", "create", invoice, Map.of("fileName", invoice.number() + ".json"));
    }
}
