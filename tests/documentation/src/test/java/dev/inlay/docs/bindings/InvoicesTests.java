package dev.inlay.docs.bindings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.docs.bindings.Invoices.Invoice;
import dev.inlay.test.InlayTest;
import dev.inlay.test.TestBindings;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@InlayTest(
        properties = {
            "spring.main.web-application-type=none",
            "inlay.components.archive.type=bindings.localstorage",
            "inlay.components.archive.metadata.rootPath=target/archive",
            "inlay.components.invoices.type=bindings.cron",
            "inlay.components.invoices.metadata.schedule=@yearly"
        })
class InvoicesTests {

    @SpringBootApplication
    static class Application {}

    @Test
    void anInvoiceIsArchived(@Autowired TestBindings bindings) {
        bindings.deliver("invoices", new Invoice("17", 250));

        assertThat(bindings.sent("archive", Invoice.class)).containsExactly(new Invoice("17", 250));
    }

    @Test
    void anInvoiceIsLoaded(@Autowired TestBindings bindings, @Autowired Invoices invoices) {
        bindings.respondWith("archive", new Invoice("17", 250));

        assertThat(invoices.load("17").block()).isEqualTo(new Invoice("17", 250));
    }
}
