package dev.inlay.docs.reactive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.docs.Page;
import dev.inlay.docs.reactive.Carts.Cart;
import dev.inlay.docs.reactive.Orders.Order;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.invoke.InvokeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import org.springframework.web.reactive.function.client.WebClientResponseException;

/** The examples for WebFlux, and all calls of another application. For simplicity the other one is this one. */
@SpringBootTest(
        properties = {
            "inlay.isolated=false",
            "inlay.name-resolution.type=sqlite",
            "inlay.name-resolution.configuration.connectionString=target/registry.db",
            "inlay.state.path=target/state.db"
        })
@TestPropertySource(
        properties = {"spring.application.name=shipping-service", "spring.main.web-application-type=reactive"})
class CallTests {

    private static final Parcel PARCEL = new Parcel("Berlin", 2);
    private static final Receipt RECEIPT = new Receipt("shipping-service-2");

    @Autowired
    Shipping shipping;

    /** The first manifest of the page about resiliency. */
    @DynamicPropertySource
    static void manifests(DynamicPropertyRegistry properties) throws IOException {
        Path page = Page.ROOT.resolve("docs/resiliency.md");
        String manifest = Page.blocks("yaml").stream()
                .filter(block -> block.page().file().equals(page))
                .findFirst()
                .orElseThrow()
                .code();
        Path file = Files.writeString(Path.of("target", "resiliency.yaml"), manifest);
        properties.add("inlay.resources-paths", file::toString);
    }

    @Test
    void allClientsReachTheOtherApplication(@Autowired ParcelClients clients) {
        assertThat(shipping.send(PARCEL).block()).isEqualTo(RECEIPT);
        assertThat(clients.blocking(PARCEL)).isEqualTo(RECEIPT);
        assertThat(clients.reactive(PARCEL).block()).isEqualTo(RECEIPT);
        assertThat(clients.webClient(PARCEL).block()).isEqualTo(RECEIPT);
    }

    @Test
    void aCallWithoutAnswerEndsAfterItsTimeout() {
        assertThatExceptionOfType(WebClientRequestException.class)
                .isThrownBy(() -> shipping.find("never").block())
                .withMessageContaining("did not finish within its timeout of 3s");
    }

    @Test
    void anErrorStatusIsAnException(@Autowired InvokeClient invoke) {
        assertThatExceptionOfType(WebClientResponseException.class)
                .isThrownBy(() -> shipping.find("lost").block())
                .matches(error -> error.getStatusCode().value() == 404);
        assertThatExceptionOfType(InvokeException.class)
                .isThrownBy(() -> invoke.blocking().get("shipping-service", "/parcels/lost", Parcel.class))
                .matches(error -> error.status() == 404);
    }

    @Test
    void state(@Autowired Orders orders, @Autowired Carts carts) {
        orders.save("1", new Order("tea", 2)).block();
        assertThat(orders.find("1").block()).isEqualTo(new Order("tea", 2));

        carts.save("ann", new Cart(List.of("tea"))).block();
        carts.add("ann", "milk").block();
        assertThat(carts.find("ann").block()).isEqualTo(new Cart(List.of("tea", "milk")));
    }
}
