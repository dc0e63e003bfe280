package dev.inlay.component.middleware.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.MessageHeaders;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientAddressTests {

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, 198.51.100.7",
        "10.1.2.3, 198.51.100.7",
        "100.64.0.9, 198.51.100.7",
        "fd00::1, 198.51.100.7",
        "203.0.113.5, 203.0.113.5"
    })
    void only_a_private_address_can_be_a_proxy(String peer, String client) {
        MessageHeaders forwarded = MessageHeaders.of("x-forwarded-for", "198.51.100.7");

        assertThat(ClientAddress.of(forwarded, new InetSocketAddress(InetAddress.ofLiteral(peer), 1)))
                .isEqualTo(client);
    }
}
