package com.example.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;

@SpringBootTest(
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "server.ssl.bundle=localhost",
            "spring.ssl.bundle.pem.localhost.keystore.certificate=classpath:localhost.crt",
            "spring.ssl.bundle.pem.localhost.keystore.private-key=classpath:localhost.key",
            "spring.ssl.bundle.pem.localhost.truststore.certificate=classpath:localhost.crt"
        })
class TlsApplicationTests {

    @LocalServerPort
    private int port;

    @Test
    void servesRequestsOverTls(@Autowired RestTemplateBuilder http, @Autowired SslBundles bundles) {
        assertThat(http.sslBundle(bundles.getBundle("localhost"))
                        .build()
                        .getForObject("https://localhost:" + port + "/", String.class))
                .isEqualTo("secret welcome");
    }
}
